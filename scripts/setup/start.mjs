// `npm start`: installs missing packages, builds, and shows two experiments in the terminal. This script needs no packages.
import './check-node.mjs';
import { spawnSync } from 'node:child_process';

/** @param {string} script whose output is shown only if it fails */
function runQuietly(script) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [script], { encoding: 'utf8', maxBuffer: 1e8 });
  if (status === 0) return;
  process.stderr.write(`${stdout}${stderr}`);
  process.exit(status ?? 1);
}

console.log('Building Syncline ...');
runQuietly('scripts/setup/install.mjs');
runQuietly('scripts/build/build.mjs');
await import('./show-tour.mjs');
