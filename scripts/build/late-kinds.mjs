// Kinds of the catalog in a bundle of `late-modules.mjs`. The build writes in the category and name of each, so that its module is evaluated
// only when another property is read. Most commands need five of several hundred kinds.
import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { compileFunction } from 'node:vm';
import { build } from 'esbuild';

const FOLDER = 'runtime/plugins';

let found;
/** By the absolute path of a file: its exports that are in the catalog, by their names. */
export function kindsOfFiles() {
  found ??= evaluateKinds();
  return found;
}

async function evaluateKinds() {
  const files = readdirSync(FOLDER, { recursive: true })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => path.resolve(FOLDER, name));
  const contents = `${files.map((file, i) => `import * as m${i} from ${JSON.stringify(file)};`).join('\n')}
export const modules = [${files.map((_, i) => `m${i}`)}];
export { builtinCatalog } from './${FOLDER}/catalog.ts';`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: '.' },
    ...{ bundle: true, write: false, format: 'cjs', platform: 'node', packages: 'external', logLevel: 'error' },
  });
  const module = { exports: {} };
  compileFunction(outputFiles[0].text, ['module', 'require'])(module, createRequire(path.resolve('package.json')));
  const { modules, builtinCatalog } = module.exports;
  const kinds = new Set(builtinCatalog.kinds);
  const kindsOf = (exports) => Object.fromEntries(Object.entries(exports).filter(([, value]) => kinds.has(value)));
  return new Map(files.map((file, i) => [file, kindsOf(modules[i])]));
}

/** Code of `lateKind`: its kinds have only category and name until another property is read. */
export const KIND_SOURCE = `const makers = new WeakMap();
const whole = (kind) => {
  const make = makers.get(kind);
  if (make) {
    Object.assign(kind, make());
    makers.delete(kind);
  }
  return kind;
};
const late = {
  get: (kind, key) => (key === 'name' || key === 'category' ? kind : whole(kind))[key],
  has: (kind, key) => key in whole(kind),
  ownKeys: (kind) => Reflect.ownKeys(whole(kind)),
  getOwnPropertyDescriptor: (kind, key) => Reflect.getOwnPropertyDescriptor(whole(kind), key),
};
export function lateKind(category, name, make) {
  const kind = { category, name };
  makers.set(kind, make);
  return new Proxy(kind, late);
}`;
