// `npm run coverage`: runs unit tests, and reports the lines and branches of the product that they execute.
// Arguments go to Mocha. Code that runs in other processes or threads is not counted.
import '../setup/check-node.mjs';
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { installFolder } from '../setup/install-folder.mjs';

const FOLDER = 'out/coverage';
const SOURCES = ['browser', 'cli', 'client', 'driver', 'language', 'library', 'playground', 'runtime', 'server'];
const REPORTERS = ['text-summary', 'html', 'json'];

installFolder('tools/coverage');
rmSync(FOLDER, { recursive: true, force: true });

const selection = process.argv.length > 2 ? process.argv.slice(2) : ['test/**/*.test.ts'];
const c8 = [
  'tools/coverage/node_modules/c8/bin/c8.js',
  `--reports-dir=${FOLDER}`,
  ...REPORTERS.map((name) => `--reporter=${name}`),
  ...SOURCES.map((folder) => `--include=${folder}/**`),
  '--exclude=**/generated/**',
  // The tests run as one bundle, whose source map names the files.
  '--exclude-after-remap',
];
const mocha = [process.execPath, 'node_modules/mocha/bin/mocha.js', '--exit', '--reporter=dot', ...selection];
const { status } = spawnSync(process.execPath, [...c8, ...mocha], {
  stdio: 'inherit',
  env: { SYNCLINE_TEST_SIZE: 'complete', ...process.env },
});
console.log(`The report is in ${FOLDER}/index.html.`);
process.exitCode = status ?? 1;
