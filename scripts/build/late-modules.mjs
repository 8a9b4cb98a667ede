// Plugin for esbuild that evaluates each module when one of its exports is first used, so that a process pays only for the code that it runs.
// The sources have normal imports. In the bundle, each of our modules is a function `load` that returns its exports:
//
//   import { f } from './f.ts';             export var load = function () {
//   export const g = () => f(1);     ->       var f; const g = () => (f ??= loadOfF().f)(1);
//                                             ... return { g };
//
// Modules must therefore not depend on the time at which they are evaluated, and must not use each other in a cycle at their top level.
import { transform } from 'esbuild';
import { KIND_SOURCE, kindsOfFiles } from './late-kinds.mjs';
import { isOwn, moduleParts, namesOf, originOf } from './module-parts.mjs';

/** Ends the path of a module in the form of a function. Without it, a module is evaluated at once, as the entry of a bundle needs. */
const LATE = '?late';
/** Ends the names of exports, so that esbuild shortens them. */
const SHORT = '$e';
/** Marks the use of an import. */
const USE = /\blate\$(\d+)/g;
const KIND = 'late-kind';
/** Collects the functions of evaluated modules for `runtime/host/process/load-compiled.ts`, which names the same symbol. */
const LOADED_SOURCE = `const evaluated = globalThis[Symbol.for('syncline.evaluated')];
export function loaded(load, exports) {
  evaluated?.push(load);
  return () => exports;
}`;
/** Modules that export some names of a package, so that esbuild removes the others. */
const PART = 'late-part';
/** Imported at the start: every process that parses needs them, and esbuild adds code to each module that is loaded later. */
const EARLY = /^(?:langium|commander)(?:\/|$)|\.(?:json|mjs)$/;

/** The results of `asFunction` by file, because the engine and the library share most modules. */
const functions = new Map();

export const lateModules = {
  name: 'late-modules',
  setup(build) {
    // A debugger needs source maps, which these changes of the code do not have.
    if (build.initialOptions.sourcemap) return;
    if (build.initialOptions.minify) build.initialOptions.mangleProps = /\$e$/;
    build.onLoad({ filter: /\.ts$/ }, async ({ path: file, suffix }) => {
      if (file.includes('node_modules')) return undefined;
      if (suffix !== LATE) return { contents: await evaluated(file) };
      if (!functions.has(file)) functions.set(file, asFunction(file));
      return { contents: await functions.get(file) };
    });
    build.onResolve({ filter: new RegExp(`^(?:${KIND}$|${PART}:)`) }, ({ path }) => ({
      path,
      namespace: path.split(':')[0],
    }));
    build.onLoad({ filter: /./, namespace: KIND }, () => ({ contents: `${KIND_SOURCE}\n${LOADED_SOURCE}` }));
    build.onLoad({ filter: /./, namespace: PART }, ({ path }) => {
      const [, names, from] = path.split(':');
      return { contents: `export { ${names} } from '${from}';`, resolveDir: '.' };
    });
  },
};

async function asFunction(file) {
  const { imports, exports, body } = await moduleParts(file);
  const kinds = await kindsOfFiles();
  /** Code before the function. Its names contain `$`, so that those of the module do not hide them. */
  const head = [];
  const declare = (code) => {
    const name = `load$${head.length}`;
    head.push(code(name));
    return name;
  };
  const required = (from) => `${declare((as) => `const ${as} = () => require('${from}');`)}()`;
  const imported = (name, from) => declare((as) => `import { ${name} as ${as} } from ${JSON.stringify(from + LATE)};`);
  const exportOf = async (from, exported) => {
    const { file, name } = await originOf(from, exported);
    if (kinds.get(file)?.[name]) return imported(`kind$${name}`, file);
    return `${imported('load', file)}().${name}${SHORT}`;
  };
  const namespaceOf = async (from) => {
    const getters = [];
    for (const name of await namesOf(from)) getters.push(`get ${name}() { return ${await exportOf(from, name)}; }`);
    return `{ ${getters.join(', ')} }`;
  };

  /** For each expression that names an import, such as `f` or `ast.isModel`: gives the code of its value. */
  const values = new Map();
  for (const { from, name, local } of imports) {
    if (isOwn(from) && name) values.set(local, () => exportOf(from, name));
    else if (isOwn(from)) {
      values.set(local, () => namespaceOf(from));
      for (const member of await namesOf(from)) values.set(`${local}.${member}`, () => exportOf(from, member));
    } else if (EARLY.test(from) || !name)
      head.push(`import ${name ? `{ ${name} as ${local} }` : `* as ${local}`} from '${from}';`);
    else if (!from.startsWith('node:')) values.set(local, () => `${required(`${PART}:${name}:${from}`)}.${name}`);
    else values.set(local, () => (name === 'default' ? required(from) : `${required(from)}.${name}`));
  }
  const fields = exports
    .filter(({ local }) => !imports.some((each) => each.local === local && each.name && isOwn(each.from)))
    .map(({ local, name }) => `${name}${SHORT}: ${local}`);
  // esbuild finds the uses, because local variables can have the same names.
  const keys = [...values.keys()];
  const define = Object.fromEntries(keys.map((key, i) => [key, `late$${i}`]));
  const { code } = await transform(`${body}\nconst exports$ = { ${fields.join(', ')} };`, { define });
  const uses = new Map();
  for (const [use, i] of code.matchAll(USE))
    if (!uses.has(use)) uses.set(use, `(${use} ??= ${await values.get(keys[i])()})`);
  for (const [name, kind] of Object.entries(kinds.get(file) ?? {}))
    head.push(`export const kind$${name} = late$('${kind.category}', '${kind.name}', () => load$().${name}${SHORT});`);
  // `load` is replaced last, so that a module whose evaluation a time limit has interrupted is evaluated again.
  return `import { lateKind as late$, loaded as loaded$ } from '${KIND}';
${head.join('\n')}
export { load$ as load };
var load$ = function () {
${[...uses.keys()].map((use) => `var ${use};`).join(' ')}
${code.replace(USE, (use) => uses.get(use))}
return (load$ = loaded$(load$, exports$))();
};`;
}

async function evaluated(file) {
  const lines = [`import { load } from ${JSON.stringify(file + LATE)};`, 'load();'];
  for (const name of await namesOf(file)) {
    const origin = await originOf(file, name);
    lines.push(
      `import { load as load$${name} } from ${JSON.stringify(origin.file + LATE)};`,
      `const ${name}$ = load$${name}().${origin.name}${SHORT};`,
      `export { ${name}$ as ${name} };`,
    );
  }
  return lines.join('\n');
}
