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
  if (!existsSync('node_modules/esbuild')) {
    refuseLinkToClone();
    installFolder();
  }
  buildForPackages();
  mkdirSync('dist', { recursive: true });
  // The packaged extension stays; it is no part of the npm package.
  for (const name of readdirSync('dist')) if (!name.endsWith('.vsix')) rmSync(`dist/${name}`, { recursive: true });
  cpSync(BUILT, 'dist', { recursive: true });
}

/** For a global installation from Git, npm links its temporary clone, deletes the clone, and reports success. */
function refuseLinkToClone() {
  const { npm_config_global: isGlobal, npm_config_install_links: copies } = process.env;
  if (!gitUrls || isGlobal !== 'true' || copies === 'true') return;
  console.error('a global installation from a Git URL needs the option `--install-links`; add it and try again');
  process.exit(1);
}

/** npm also runs this script in the checkout when it installs another package that links to it, such as a new plugin. */
function isLinkedAndBuilt() {
  const { npm_command: command, npm_config_local_prefix: project } = process.env;
  const isOtherProject = project !== undefined && existsSync(project) && realpathSync(project) !== realpathSync('.');
  return isOtherProject && !gitUrls && !['pack', 'publish'].includes(command) && existsSync('dist/cli.cjs');
}
