// Installs the packages of a folder according to its lock file, unless they are installed already.

import { spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { npmCommand } from './npm-command.mjs';

/** Lock files name exact versions, so packages that npm has in its cache are not asked for again. */
const OPTIONS = ['--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error', '--no-dry-run', '--prefer-offline'];

export function installFolder(folder = '.') {
  if (isInstalled(folder)) return;
  // Scripts of `npm install --global` inherit that option.
  const { status } = spawnSync(...npmCommand(['ci', '--no-global', ...OPTIONS]), {
    cwd: folder,
    stdio: ['ignore', process.stderr, process.stderr],
  });
  if (status !== 0) throw new Error(`the packages of ${path.resolve(folder)} cannot be installed`);
}

/** Whether the lock file that npm has written to `node_modules` is at least as new as the one in the repository. */
export function isInstalled(folder = '.') {
  const installed = path.join(folder, 'node_modules/.package-lock.json');
  return (
    existsSync(installed) && statSync(installed).mtimeMs >= statSync(path.join(folder, 'package-lock.json')).mtimeMs
  );
}
