// Type-checks every module with the options of its own tsconfig, so that modules cannot use types of Node or the DOM
// that are not available to them. Most modules import `runtime` and `language`. These two are checked once, and the
// others read their declarations. Declarations and results are in out/types, so that the next run only checks files
// that a change affects.
import '../setup/check-node.mjs';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { generateParser } from '../generate/generate-parser.mjs';
import { checkScriptTypes } from './check-script-types.mjs';

const FOLDER = 'out/types';
/**
 * Refers to the types of Node, which would then be available in `runtime` and `language`. A copy without the reference
 * replaces it.
 */
const PAPAPARSE = 'node_modules/@types/papaparse/index.d.ts';
const paths = { papaparse: ['./papaparse.d.ts'] };

const runtime = { folder: 'runtime', include: ['runtime/**/*.ts', 'runtime/**/*.mjs'], paths };
const language = { folder: 'language', include: ['language/**/*.ts'], references: [runtime], paths };
/** Modules for Node share most of their code, so tsconfig.node.json checks them together. */
const others = [
  'tsconfig.node.json',
  'client',
  'client/browser',
  'client/webview',
  'client/network-view',
  'browser',
  'playground',
  'test',
].map((folder) => ({ folder, references: [runtime, language] }));
const projects = [runtime, language, ...others];

const nameOf = ({ folder }) => folder.replace('/', '-').replace(/^tsconfig\.|\.json$/g, '');
const linksTo = (targets) => targets.map((project) => ({ path: `./${nameOf(project)}.json` }));
const write = (name, config) => writeFileSync(`${FOLDER}/${name}.json`, `${JSON.stringify(config, null, 2)}\n`);

generateParser();
mkdirSync(FOLDER, { recursive: true });
writeFileSync(
  `${FOLDER}/papaparse.d.ts`,
  readFileSync(PAPAPARSE, 'utf8').replace('/// <reference types="node" />', ''),
);
for (const project of projects) {
  const { folder, include, paths, references = [] } = project;
  const name = nameOf(project);
  // Only projects that list all of their files can be referred to.
  const output = include ? { composite: true, noEmit: false, emitDeclarationOnly: true, outDir: 'declarations' } : {};
  write(name, {
    extends: `../../${folder}${folder.endsWith('.json') ? '' : '/tsconfig.json'}`,
    include: include?.map((files) => `../../${files}`),
    compilerOptions: { ...output, paths, incremental: true, rootDir: '../..', tsBuildInfoFile: `${name}.tsbuildinfo` },
    references: linksTo(references),
  });
}
write('all', { files: [], references: linksTo(projects) });
const { status } = spawnSync(
  process.execPath,
  ['node_modules/typescript/bin/tsc', '--build', `${FOLDER}/all.json`, '--checkers', '1', '--builders', '1'],
  { stdio: 'inherit' },
);
const scriptsPass = checkScriptTypes();
process.exitCode = status === 0 && scriptsPass ? 0 : 1;
