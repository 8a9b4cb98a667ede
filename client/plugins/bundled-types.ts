/** Lets a new plugin package use a copy of the extension's type declarations while Syncline is not installed with npm. */
import path from 'node:path';

/** The declarations in the npm package, their texts by path in the extension, and their copy in a new package. */
export const TYPES = { source: 'dist/types/runtime', packed: 'dist/plugin-types.json', copy: '.syncline-types' };

/** The field `exports` of Syncline's manifest. */
export type PackageExports = Readonly<Record<string, string | { readonly types: string }>>;

type Files = Readonly<Record<string, string>>;

const README_NOTE = `
\`${TYPES.copy}\` has the type declarations of the extension, for completion and \`npm run build\`. Tests, \`npm run check\` and the
debugger also need Syncline's npm package as a development dependency; its declarations then take precedence.
`;

/** `files` are the texts of the package by path. */
export function withBundledTypes(files: Files, exported: PackageExports): Files {
  const tsconfig = JSON.parse(files['tsconfig.json']);
  tsconfig.compilerOptions.paths = pathsOf(exported);
  const manifest = JSON.parse(files['package.json']);
  // Otherwise `npm install` would need Syncline in the registry.
  manifest.peerDependenciesMeta = { syncline: { optional: true } };
  return {
    ...files,
    'tsconfig.json': `${JSON.stringify(tsconfig, null, 2)}\n`,
    'package.json': `${JSON.stringify(manifest, null, 2)}\n`,
    // This also keeps the declarations out of the editor's searches.
    '.gitignore': `${files['.gitignore']}${TYPES.copy}/\n`,
    'README.md': files['README.md'] + README_NOTE,
  };
}

function pathsOf(exported: PackageExports): Record<string, readonly string[]> {
  const entries = Object.entries(exported).flatMap(([entry, target]) => {
    if (typeof target === 'string' || !target.types.startsWith(`./${TYPES.source}/`)) return [];
    // For a `.js` path, TypeScript reads the declaration, whereas tsx finds no file and imports the package.
    const file = path.posix.relative(TYPES.source, target.types).replace(/\.d\.ts$/, '.js');
    const places = [`./node_modules/syncline/${TYPES.source}/${file}`, `./${TYPES.copy}/${file}`];
    return [[path.posix.join('syncline', entry), places]];
  });
  return Object.fromEntries(entries);
}
