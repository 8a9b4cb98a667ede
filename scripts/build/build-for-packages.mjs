// Builds the bundles and declarations of the npm package and the extension into out/minified, unless the last build
// there had the same sources.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';

export const BUILT = 'out/minified';
/** Identifies the sources of the build. It is written last, so that an interrupted build is not used. */
const MARK = `${BUILT}.txt`;

export function buildForPackages() {
  const sources = identifySources();
  if (sources !== undefined && existsSync(MARK) && readFileSync(MARK, 'utf8') === sources) return;
  for (const old of [MARK, BUILT]) rmSync(old, { recursive: true, force: true });
  // Standard output is reserved for npm: `npm pack --json` prints its result there.
  execFileSync(process.execPath, ['scripts/build/build.mjs', '--minify', `--out=${BUILT}`], {
    stdio: ['ignore', process.stderr, process.stderr],
  });
  if (sources !== undefined) writeFileSync(MARK, sources);
}

/** The files and folders that the `!` lines of an ignore file allow. Patterns are expanded only below dist/. */
export function allowedFiles(ignoreFile) {
  const built = readdirSync(BUILT, { recursive: true }).map((file) => `dist/${file.replaceAll('\\', '/')}`);
  return [...readFileSync(ignoreFile, 'utf8').matchAll(/^!(.+?)(?:\/\*+)?$/gm)].flatMap(([, entry]) => {
    const pattern = new RegExp(`^${entry.replaceAll('.', '\\.').replaceAll('*', '[^/]*')}$`);
    return entry.includes('*') ? built.filter((file) => pattern.test(file)) : [entry];
  });
}

/** The committed tree, what has changed since, and Node, whose exports are listed in bundles. Undefined without git. */
function identifySources() {
  const git = (...args) =>
    execFileSync('git', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'], maxBuffer: 1e9 });
  try {
    const changes = createHash('sha1').update(git('diff', '--binary', 'HEAD'));
    const added = git('ls-files', '--others', '--exclude-standard', '-z').split('\0').filter(isFile);
    for (const file of added) changes.update(`\0${file}\0`).update(readFileSync(file));
    return `${git('rev-parse', 'HEAD^{tree}').trim()} ${changes.digest('hex')} ${process.version}\n`;
  } catch {
    return undefined;
  }
}

const isFile = (file) => file !== '' && statSync(file, { throwIfNoEntry: false })?.isFile();
