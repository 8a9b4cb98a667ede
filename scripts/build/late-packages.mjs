// Plugin for esbuild that loads modules which other packages import, such as `node:child_process` in commander, when they are first used.
// `late-modules.mjs` does this for our own imports.

const LATE = 'late';
const BUILT_IN = 'built-in';

/** Each import of a CommonJS module copies all of its own properties, which took 10 ms at the start. These modules have none. */
const inherited = (object) => `module.exports = Object.create(${object});`;

/** The default import is the whole module, as in Node for CommonJS. `parts`: smaller modules that are loaded for some of the exports. */
export const latePackages = (names, parts = {}) => ({
  name: 'late-packages',
  setup(build) {
    build.onResolve({ filter: new RegExp(`^(${names.join('|')})$`) }, ({ path, importer }) =>
      !importer.includes('node_modules') ? undefined : { path, namespace: LATE },
    );
    build.onLoad({ filter: /./, namespace: LATE }, async ({ path }) => {
      const module = await import(path);
      const exported = new Set([...Object.keys(module), ...Object.keys(module.default ?? {})]);
      const getters = [...exported]
        .filter((name) => name !== 'default' && name !== '__esModule')
        .map(
          (name) =>
            `get ${JSON.stringify(name)}() { return require('${parts[name] ?? path}')[${JSON.stringify(name)}]; }`,
        );
      return { contents: inherited(`{ ${getters.join(',\n')} }`), resolveDir: '.' };
    });
    // One module for all imports of a part of Node. A part that is a function, such as `node:events`, is used directly.
    build.onResolve({ filter: /^node:/ }, async ({ path, importer }) =>
      !importer.includes('node_modules') || typeof (await import(path)).default !== 'object'
        ? undefined
        : { path, namespace: BUILT_IN },
    );
    build.onLoad({ filter: /./, namespace: BUILT_IN }, ({ path }) => ({ contents: inherited(`require('${path}')`) }));
  },
});
