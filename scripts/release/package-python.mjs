// Creates the Python package dist/syncline-VERSION-py3-none-any.whl: copies `python/` to out/python, adds the command
// line and the library, and calls `python3 -m build`. Needs the packages `build`, `setuptools` and `wheel` in that
// Python or in the one of the system; `PYTHON` names another one.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { allowedFiles, BUILT, buildForPackages } from '../build/build-for-packages.mjs';

const FOLDER = 'out/python';
/** The folder of the npm package inside the Python package. */
const NODE = `${FOLDER}/syncline/node`;
/** Files of the npm package that Python does not need: the language server, and what authors of plugins test with. */
const OTHERS = /^dist\/(types|testing|plugin(?!-)|server|language-server)\b/;

const candidates = process.env.PYTHON ? [process.env.PYTHON] : ['python3', '/usr/bin/python3', 'python'];
const python = candidates.find(
  (file) => spawnSync(file, ['-c', 'import build.__main__, setuptools, wheel']).status === 0,
);
if (!python) {
  console.error(`The wheel needs packages of Python: ${candidates[0]} -m pip install build setuptools wheel`);
  process.exit(1);
}

buildForPackages();
rmSync(FOLDER, { recursive: true, force: true });
cpSync('python', FOLDER, { recursive: true, filter: (file) => !/__pycache__|^python[\\/]tests/.test(file) });
cpSync('LICENSE', `${FOLDER}/LICENSE`);

for (const file of allowedFiles('.npmignore').filter((one) => /^(dist|templates)\b/.test(one) && !OTHERS.test(one)))
  cpSync(file.replace(/^dist\b/, BUILT), path.join(NODE, file), { recursive: true });

const { name, version, license, type, engines } = JSON.parse(readFileSync('package.json', 'utf8'));
const manifest = { name, version, license, type, engines };
writeFileSync(`${NODE}/package.json`, `${JSON.stringify(manifest, null, 2)}\n`);
writeFileSync(`${FOLDER}/VERSION`, `${version}\n`);

const options = ['--wheel', '--no-isolation', '--outdir', path.resolve('dist')];
execFileSync(python, ['-m', 'build', ...options], { cwd: FOLDER, stdio: ['ignore', 'ignore', 'inherit'] });
console.log(`dist/${name}-${version}-py3-none-any.whl`);
