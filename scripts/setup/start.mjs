// `npm start`: installs missing packages, builds, and runs an example in the terminal. This script needs no packages.
import './check-node.mjs';
import { spawnSync } from 'node:child_process';

const EXAMPLE = 'examples/multitree.syncline';

/** @param {string} script whose output is shown only if it fails */
function runQuietly(script) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [script], { encoding: 'utf8', maxBuffer: 1e8 });
  if (status === 0) return;
  process.stderr.write(`${stdout}${stderr}`);
  process.exit(status ?? 1);
}

console.log(`Building Syncline to run ${EXAMPLE} ...`);
runQuietly('scripts/setup/install.mjs');
runQuietly('scripts/build/build.mjs');
const { status } = spawnSync(process.execPath, ['dist/cli.cjs', 'run', EXAMPLE, '--format', 'charts'], {
  stdio: 'inherit',
});
if (status === 0) console.log('To open the editor: npm run editor');
process.exitCode = status ?? 1;
