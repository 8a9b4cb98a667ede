// @ts-check
/**
 * Module hooks of Node for plugins: they remove types, replace the entry points of Syncline by those of this process,
 * and resolve packages from the folder that names them. Before version 26, Node runs them in a separate thread without
 * tsx, so this file is JavaScript. Later versions need them to be synchronous.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transform } from 'sucrase';
import { decodeText, TextError } from '../../base/text/decode-text.mjs';

/** @type {import('./hooks-data.ts').HooksData} */
let data;

/** @param {import('./hooks-data.ts').HooksData} given */
export function initialize(given) {
  data = given;
}

/** @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, next) {
  const entry = data.entries[specifier];
  if (entry) return { url: entry, shortCircuit: true };
  if (!specifier.startsWith(data.scheme)) return next(specifier, context);
  const { module, from } = JSON.parse(decodeURIComponent(specifier.slice(data.scheme.length)));
  return next(module, { ...context, parentURL: from });
}

const TYPED = /\.m?ts$/;
const PLAIN = /\.m?js$/;

/** @type {import('node:module').LoadHook} */
export function load(url, context, next) {
  const { protocol, pathname } = new URL(url);
  const isInstalled = pathname.includes('/node_modules/');
  if (protocol !== 'file:') return next(url, context);
  const isOwn = data.own.some((own) => url.startsWith(own));
  if (!isOwn) data.port.postMessage(url);
  const isTyped = TYPED.test(pathname);
  // Packages declare the type of their JavaScript themselves. Files of a workspace are ES modules.
  if (!isTyped && (isInstalled || isOwn || !PLAIN.test(pathname))) return next(url, context);
  const source = sourceIn(readFileSync(fileURLToPath(url)), url);
  return { format: 'module', source: isTyped ? withoutTypes(source, url) : source, shortCircuit: true };
}

/**
 * @param {Uint8Array} bytes
 * @param {string} url
 */
function sourceIn(bytes, url) {
  try {
    return decodeText(bytes);
  } catch (error) {
    if (!(error instanceof TextError)) throw error;
    throw new SyntaxError(`${error.message}; ${error.hint} (${url}:1:1)`);
  }
}

/**
 * Line numbers stay the same. Throws a SyntaxError whose message ends with the file, line and column.
 * @param {string} source
 * @param {string} url
 */
function withoutTypes(source, url) {
  try {
    const mapped = data.isDebugged && { filePath: url, sourceMapOptions: { compiledFilename: url } };
    const { code, sourceMap } = transform(source, { transforms: ['typescript'], disableESTransforms: true, ...mapped });
    if (!sourceMap) return code;
    const map = Buffer.from(JSON.stringify(sourceMap)).toString('base64');
    return `${code}\n//# sourceMappingURL=data:application/json;base64,${map}`;
  } catch (error) {
    const { message, loc } = /** @type {Error & { loc?: { line: number, column: number } }} */ (error);
    const text = message.replace(/^Error transforming [^:]*: /, '').replace(/ \(\d+:\d+\)$/, '');
    throw new SyntaxError(`${text} (${url}:${loc?.line ?? 1}:${loc?.column ?? 1})`);
  }
}
