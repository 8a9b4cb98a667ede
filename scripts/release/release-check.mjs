// `npm run release:check`: finds what the Marketplace, Open VSX, npm and GitHub would refuse, with their own tools and
// without a network, and puts the files of a release into out/release.

import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { parse } from 'yaml';
import { repositoryOf } from '../../runtime/base/text/repository.mjs';
import { npmCommand } from '../setup/npm-command.mjs';

const OUT = 'out/release';
/** Bytes. GitHub refuses larger files. */
const LARGEST_FILE = 100e6;

const read = (file) => readFileSync(file, 'utf8');
const run = (file, args, options = {}) =>
  execFileSync(file, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], maxBuffer: 1e8, ...options });
const git = (...args) => run('git', args, { stdio: ['ignore', 'pipe', 'ignore'] });

const manifest = JSON.parse(read('package.json'));
const { name, version, publisher } = manifest;
const home = repositoryOf(manifest);
const tracked = git('ls-files').trim().split('\n');

/** Each returns problems as sentences. */
const checks = {
  // A trial needs no address, but published packages link to their pages and pictures.
  'the address of the repository': () => {
    if (home?.startsWith('https://')) return [];
    const problem = 'before you publish, run `npm pkg set repository=https://github.com/OWNER/NAME`';
    if (home || process.env.GITHUB_REF_TYPE === 'tag') return [problem];
    console.log(`note: ${problem}`);
    return [];
  },
  'one version': () => {
    const tagged = process.env.GITHUB_REF_TYPE === 'tag' ? process.env.GITHUB_REF_NAME : `v${version}`;
    const found = {
      'the tag': tagged.replace(/^v/, ''),
      'the release of the seed in test/seed.json': JSON.parse(read('test/seed.json')).release,
      'CITATION.cff': parse(read('CITATION.cff')).version,
      'the first release in CHANGELOG.md': /^## (\d\S*)/m.exec(read('CHANGELOG.md'))?.[1],
    };
    const others = Object.entries(found).filter(([, other]) => other !== version);
    return others.map(([place, other]) => `${place} is ${other}, package.json has ${version}`);
  },
  GitHub: () => {
    const large = tracked.filter((file) => statSync(file, { throwIfNoEntry: false })?.size > LARGEST_FILE);
    const workflows = readdirSync('.github/workflows').map((file) => `.github/workflows/${file}`);
    const broken = workflows.filter((file) => !parse(read(file))?.jobs);
    return [
      ...large.map((file) => `${file} is larger than 100 MB`),
      ...broken.map((file) => `${file} has no jobs`),
      ...['LICENSE', 'SECURITY.md', 'CITATION.cff']
        .filter((file) => !tracked.includes(file))
        .map((file) => `no ${file}`),
    ];
  },
  npm: () => {
    const args = ['pack', '--json', '--pack-destination', OUT];
    const [packed] = Object.values(JSON.parse(run(...npmCommand(args))));
    const files = packed.files.map((file) => file.path);
    const named = [...Object.values(manifest.bin), ...entriesOf(manifest.exports)].map((file) =>
      path.posix.normalize(file),
    );
    return [
      ...(manifest.private ? ['package.json is private'] : []),
      ...named
        .filter((file) => !files.includes(file))
        .map((file) => `package.json names ${file}, which is not in the package`),
    ];
  },
  'the Marketplace': () => {
    // vsce refuses a package with an invalid manifest, with SVG pictures of unknown origin, or with pictures without
    // https.
    run(process.execPath, ['scripts/release/package.mjs']);
    copyFileSync('dist/syncline.vsix', `${OUT}/syncline.vsix`);
    return [];
  },
  'Open VSX': async () => {
    // `ovsx publish` has no dry run. These are its checks before it connects to the registry.
    const require = createRequire(path.resolve('tools/release/package.json'));
    const { readVSIXPackage } = require('ovsx/lib/zip');
    const { isLicenseOk } = require('ovsx/lib/check-license');
    const packed = await readVSIXPackage(`${OUT}/syncline.vsix`);
    return [
      ...((await isLicenseOk('out/vsix', packed)) ? [] : ['the extension has no license']),
      ...(packed.publisher === publisher && packed.version === version ? [] : ['the package is of another version']),
    ];
  },
  'the Python package': () => {
    run(process.execPath, ['scripts/release/package-python.mjs']);
    const wheel = `${name}-${version}-py3-none-any.whl`;
    copyFileSync(`dist/${wheel}`, `${OUT}/${wheel}`);
    return [];
  },
};

const entriesOf = (exported) =>
  typeof exported === 'string' ? [exported] : Object.values(exported).flatMap(entriesOf);

rmSync(OUT, { recursive: true, force: true });
mkdirSync(OUT, { recursive: true });
for (const [what, check] of Object.entries(checks)) {
  let problems;
  try {
    problems = await check();
  } catch (error) {
    problems = [error.message];
  }
  console.log(`${problems.length === 0 ? '✓' : '✗'} ${what}`);
  for (const problem of problems) console.log(`    ${problem}`);
  if (problems.length > 0) process.exitCode = 1;
}
for (const file of readdirSync(OUT))
  console.log(`${OUT}/${file}  ${(statSync(`${OUT}/${file}`).size / 1e6).toFixed(2)} MB`);
