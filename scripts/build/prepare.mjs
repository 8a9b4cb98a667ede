// Builds the npm package. npm runs this `prepare` script before it packs a checkout, after it has installed one, and
// for installations from a Git URL, so that all of them contain the same files.
import '../setup/check-node.mjs';
import { cpSync, existsSync, mkdirSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { installFolder } from '../setup/install-folder.mjs';
import { BUILT, buildForPackages } from './build-for-packages.mjs';

const { _PACOTE_NO_PREPARE_: gitUrls, npm_package_resolved: packed } = process.env;
// For a Git URL, npm calls this twice: after installing the build tools, and before packing. Only the second call is
// needed.
if ((!gitUrls || packed) && !isLinkedAndBuilt()) {
  if (!existsSync('node_modules/esbuild')) installFolder();
  buildForPackages();
  mkdirSync('dist', { recursive: true });
  // The packaged extension stays; it is no part of the npm package.
  for (const name of readdirSync('dist')) if (!name.endsWith('.vsix')) rmSync(`dist/${name}`, { recursive: true });
  cpSync(BUILT, 'dist', { recursive: true });
}

/** npm also runs this script in the checkout when it installs another package that links to it, such as a new plugin. */
function isLinkedAndBuilt() {
  const { npm_command: command, npm_config_local_prefix: project } = process.env;
  const isOtherProject = project !== undefined && existsSync(project) && realpathSync(project) !== realpathSync('.');
  return isOtherProject && !gitUrls && !['pack', 'publish'].includes(command) && existsSync('dist/cli.cjs');
}
