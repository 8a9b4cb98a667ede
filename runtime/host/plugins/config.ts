/**
 * Reads `syncline.config.json`, which lists the plugins for the files in a folder and its subfolders. JSON with
 * comments.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { getNodePath, type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import { CONFIG_NAME, type PluginRef } from '../../api/plugin.ts';
import { TextError } from '../../base/text/decode-text.mjs';
import { readTextSync } from '../files/read-text.ts';
import { PLUGIN_SECONDS, TIMEOUT_SETTING } from './time-limits.ts';

export { CONFIG_NAME };

/** Offsets in the text. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface ConfigProblem {
  readonly message: string;
  readonly span: Span;
}

export interface PluginConfig {
  readonly path: string;
  readonly text: string;
  readonly plugins: readonly { readonly ref: PluginRef; readonly span: Span }[];
  readonly timeoutSeconds?: number;
  readonly problems: readonly ConfigProblem[];
}

/** The nearest configuration in a folder or above it, up to `top` if that is given. */
export function findConfig(folder: string, top?: string): string | undefined {
  for (let at = path.resolve(folder); ; at = path.dirname(at)) {
    const file = path.join(at, CONFIG_NAME);
    if (existsSync(file)) return file;
    if (at === path.dirname(at) || (top !== undefined && at === path.resolve(top))) return undefined;
  }
}

/** The valid part of a configuration; everything else is reported as a problem. */
export function readConfig(file: string): PluginConfig {
  try {
    return parseConfig(file, readTextSync(file));
  } catch (error) {
    const hint = error instanceof TextError ? `; ${error.hint}` : '';
    const message = `it cannot be read: ${(error as Error).message}${hint}`;
    return { path: file, text: '', plugins: [], problems: [{ message, span: { start: 0, end: 0 } }] };
  }
}

export function parseConfig(file: string, text: string): PluginConfig {
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true });
  const problems: ConfigProblem[] = errors.map(({ error, offset, length }) => ({
    message: `expected JSON, found ${mistakeAt(text, offset) ?? `a syntax error: ${spaced(printParseErrorCode(error))}`}`,
    span: { start: offset, end: offset + Math.max(1, length) },
  }));
  const complain = (node: Node, message: string): void => {
    problems.push({ message, span: spanOfJson(node) });
  };
  const from = pathToFileURL(`${path.dirname(file)}${path.sep}`).href;
  const plugins: { ref: PluginRef; span: Span }[] = [];
  let timeoutSeconds: number | undefined;
  if (root && root.type !== 'object') complain(root, 'expected an object such as `{ "plugins": [] }`');
  for (const property of root?.type === 'object' ? (root.children ?? []) : []) {
    const [key, value] = property.children ?? [];
    if (key.value === '$schema') continue;
    if (key.value === TIMEOUT_SETTING) {
      // `1e999` is read as infinity, which JSON cannot pass on.
      if (value?.type === 'number' && value.value > 0) timeoutSeconds = Math.min(value.value, Number.MAX_VALUE);
      else complain(value ?? key, `expected a positive number of seconds in \`${TIMEOUT_SETTING}\`, such as \`600\``);
    } else if (key.value !== 'plugins')
      complain(key, `there is no setting \`${key.value}\`; there are \`plugins\` and \`${TIMEOUT_SETTING}\``);
    else if (value?.type !== 'array') complain(value ?? key, 'expected a list of modules in `plugins`');
    else {
      for (const item of value.children ?? []) {
        // Paths with backslashes are valid on all systems.
        const module = /^\.{1,2}\\/.test(item.value) ? item.value.replaceAll('\\', '/') : item.value;
        const isTwin = plugins.some(({ ref }) => ref.module === module);
        if (item.type !== 'string' || item.value === '') {
          complain(item, 'expected a module such as `"./plugins/moebius.ts"` or `"syncline-plugin-name"`');
        } else if (isTwin) complain(item, `\`${item.value}\` is listed twice (\`${getNodePath(item).join('.')}\`)`);
        else plugins.push({ ref: { module, from }, span: spanOfJson(item) });
      }
    }
  }
  return { path: file, text, plugins, problems, ...(timeoutSeconds && { timeoutSeconds }) };
}

/** The limit of a configuration applies to all plugins of its files, wherever they are named. */
export function withTimeout(ref: PluginRef, config: PluginConfig | undefined): PluginRef {
  return config?.timeoutSeconds ? { ...ref, timeoutSeconds: config.timeoutSeconds } : ref;
}

/**
 * The time limit in s. A reference without one, as in a stored run, has the current limit of the folder that names it.
 */
export function timeoutOf({ timeoutSeconds, from }: PluginRef): number {
  if (timeoutSeconds !== undefined) return timeoutSeconds;
  try {
    const file = findConfig(fileURLToPath(from));
    return (file && readConfig(file).timeoutSeconds) || PLUGIN_SECONDS;
  } catch {
    // `from` is not a folder of this system.
    return PLUGIN_SECONDS;
  }
}

const spanOfJson = ({ offset, length }: Node): Span => ({ start: offset, end: offset + length });

/** Detects common mistakes in JSON and returns their name. */
function mistakeAt(text: string, offset: number): string | undefined {
  const found = text.slice(offset);
  if (text.trim() === '') return 'an empty file; write `{ "plugins": [] }`';
  if (/^['‘’“”„«`]/.test(found))
    return `the quotation mark \`${found.charAt(0)}\`; strings need straight double quotes`;
  if (/^"[^"\n]*\\/.test(found)) return 'a single `\\` in a text; paths are written with `/` on every system';
  const word = /^[A-Za-z]\w*/.exec(found)?.[0];
  return word && `\`${word}\` without quotes; strings need straight double quotes`;
}

/** Splits `CloseBraceExpected` into words. */
const spaced = (code: string): string => code.replace(/(?!^)[A-Z]/g, (letter) => ` ${letter}`).toLowerCase();
