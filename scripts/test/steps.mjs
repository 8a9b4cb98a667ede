// The steps of `npm test`, and their order.
//
// After the build, three chains run side by side: the tests in windows, the unit tests, and the other suites. The windows
// have the highest priority, because they wait for many small answers, and use processor time while they wait. For the same
// reason, only one of their two suites runs at a time.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { isInstalled } from '../setup/install-folder.mjs';
import { changedFiles, testsOfChanged } from './changed-tests.mjs';
import { EXHAUSTIVE_FILES } from './exhaustive-files.mjs';
import {
  missingForInstallation,
  missingForLatex,
  missingForNode24,
  missingForPython,
  missingForSlurm,
  missingForTorch,
  missingForVsCode,
} from './missing-tools.mjs';
import { suiteOf } from './options.mjs';
import { isQuick } from './quick-files.mjs';

/** @import { Options, Suite } from './options.mjs' */
/** @import { Step } from './run-steps.mjs' */

const node = process.execPath;
/** Started directly, because `npx` takes half a second, and the files in `.bin` need a shell on Windows. */
const MOCHA = 'node_modules/mocha/bin/mocha.js';
const GENERATE_PARSER = `import('./scripts/generate/generate-parser.mjs').then((it) => it.generateParser())`;
/**
 * Settings of V8 for the processes of unit tests, which save processor time.
 *
 * - The heap starts large and does not shrink, so that collections are rare.
 * - One thread collects, because the other cores run tests too.
 * - Code is not discarded, because later files need it again.
 */
const UNIT_SETTINGS = [
  '--max-semi-space-size=32',
  '--initial-old-space-size=1024',
  '--no-memory-reducer',
  '--single-threaded-gc',
  '--no-flush-bytecode',
];
/** The longest files run first, so that no process waits for one of them at the end. */
const LONGEST = [
  'test/examples/examples.test.ts',
  'test/twins/twins.test.ts',
  'test/authoring/authoring.test.ts',
  'test/language/fuzz.test.ts',
];
/** A window of VS Code or a browser sometimes loses a key or a frame on a busy machine. */
const WINDOW_ATTEMPTS = 2;
/** The limit against hangs, in ms. With all cases, a unit test computes for minutes, at a lower priority than the windows. */
const EXHAUSTIVE_TIMEOUT = 3_600_000;

/**
 * @param {Options} options
 * @returns {readonly Step[]}
 */
export function stepsOf({ size, suites, files, grep }) {
  /** @param {Suite} suite */
  const filesOf = (suite) => files.filter((file) => suiteOf(file) === suite);
  const filter = grep === undefined ? [] : ['--fgrep', grep];
  /** @type {(suite: Suite) => Pick<Step, 'results' | 'env' | 'repeat'>} */
  const testsOf = (suite) => ({
    results: `out/${suite}.json`,
    env: {
      SYNCLINE_SHOTS: 'off',
      SYNCLINE_TEST_SIZE: size,
      // For the suite inside VS Code, which has no command line.
      ...(suite === 'vscode' && { SYNCLINE_GREP: grep ?? '', SYNCLINE_FILES: filesOf(suite).join() }),
    },
    repeat: size === 'reduced' ? 'npm test' : `npm test -- --${size} --suite=${suite}`,
  });
  const hasWindows = suites.includes('vscode') || suites.includes('ui');
  // The unit tests should end last, because only they can use all cores.
  const niceness = hasWindows ? { unit: 6, others: 4 } : {};
  const unitFiles = filesOf('unit');
  /** @type {(file: string) => boolean} */
  const isChosen = (file) =>
    size === 'exhaustive' ||
    grep !== undefined ||
    (!EXHAUSTIVE_FILES.includes(file) && (size === 'complete' || isQuick(file)));
  const leftOutOfTorch = EXHAUSTIVE_FILES.filter(
    (file) => suiteOf(file) === 'torch' && !isChosen(file) && !files.includes(file),
  );
  const jobs = Math.min(os.availableParallelism(), 4, unitFiles.length || 4);
  const unitMocha = [
    ...[...UNIT_SETTINGS, MOCHA, '--reporter', 'test/result-reporter.cjs', ...filter],
    ...(size === 'exhaustive' ? ['--timeout', String(EXHAUSTIVE_TIMEOUT)] : []),
    // `--exit` calls `process.exit()`, which can hang. Parallel jobs are ended without it.
    ...(jobs > 1 ? ['--parallel', '--jobs', String(jobs)] : ['--exit']),
  ];

  /** @type {readonly (Step & { readonly suites?: readonly Suite[], readonly isDone?: boolean })[]} */
  const steps = [
    { name: 'install', isDone: isInstalled(), command: [node, 'scripts/setup/install.mjs'], repeat: 'npm ci' },
    // Otherwise the build and the type check would both generate it.
    { name: 'parser', needs: ['install'], command: [node, '-e', GENERATE_PARSER], repeat: 'npm run generate' },
    // The tests run the bundles of the package, so that these are built only once.
    { name: 'build', needs: ['parser'], command: [node, 'scripts/build/prepare.mjs'], repeat: 'npm run prepare' },
    {
      name: 'lint',
      suites: ['checks'],
      needs: ['install'],
      // Beside the start of the unit tests, which uses one core.
      after: ['build'],
      command: [node, 'node_modules/@biomejs/biome/bin/biome', 'check', '.'],
      repeat: 'npm run lint',
    },
    {
      name: 'types',
      suites: ['checks'],
      needs: ['parser'],
      command: [node, 'scripts/test/check-types.mjs'],
      repeat: 'npm run check:types',
    },
    {
      ...testsOf('unit'),
      name: 'unit tests',
      suites: ['unit'],
      niceness: niceness.unit,
      needs: ['build'],
      offline: true,
      command: [
        node,
        ...unitMocha,
        // A command line of Windows is too short for all files.
        ...(unitFiles.length > 0
          ? unitFiles
          : ['--config', withFiles('unit', '.mocharc.json', allUnitFiles(isChosen, changedFiles()))]),
      ],
    },
    {
      name: 'package',
      suites: ['ui'],
      needs: ['build'],
      command: [node, 'scripts/release/package.mjs'],
      repeat: 'npm run package',
    },
    {
      name: 'VS Code and Chromium',
      suites: ['vscode', 'ui'],
      missing: missingForVsCode,
      command: ['bash', 'scripts/setup/setup-vscode.sh'],
      repeat: 'npm run setup:vscode',
    },
    {
      name: 'Node 24',
      suites: ['versions'],
      // That step replaces the folder which contains this Node.
      after: ['VS Code and Chromium'],
      missing: missingForNode24,
      command: ['bash', 'scripts/setup/setup-node.sh'],
      repeat: 'bash scripts/setup/setup-node.sh',
    },
    // This step and the next three also install packages of Debian.
    {
      ...testsOf('slurm'),
      name: 'Slurm of one node',
      suites: ['slurm'],
      needs: ['build'],
      after: ['VS Code and Chromium'],
      missing: missingForSlurm,
      offline: true,
      command: ['bash', 'scripts/test/test-slurm.sh', ...filter],
    },
    {
      ...testsOf('python'),
      name: 'Python package',
      suites: ['python'],
      niceness: niceness.others,
      needs: ['build'],
      after: ['Slurm of one node', 'VS Code and Chromium', 'package'],
      missing: missingForPython,
      offline: true,
      command: ['bash', 'scripts/test/test-python.sh'],
    },
    {
      ...testsOf('latex'),
      name: 'LaTeX',
      suites: ['latex'],
      niceness: niceness.others,
      needs: ['build'],
      after: ['Python package', 'Slurm of one node', 'VS Code and Chromium'],
      missing: missingForLatex,
      offline: true,
      command: ['bash', 'scripts/test/test-latex.sh', ...filter],
    },
    {
      name: 'PyTorch',
      suites: ['torch'],
      after: ['Python package', 'LaTeX'],
      missing: missingForTorch,
      command: ['bash', 'scripts/setup/setup-torch.sh'],
      repeat: 'bash scripts/setup/setup-torch.sh',
    },
    {
      ...testsOf('install'),
      name: 'installation',
      suites: ['install'],
      needs: ['build'],
      after: ['PyTorch'],
      niceness: niceness.others,
      missing: missingForInstallation,
      command: [node, MOCHA, '--config', 'test/install/mocharc.json', ...filter],
    },
    {
      ...testsOf('torch'),
      name: 'tests with PyTorch',
      suites: ['torch'],
      needs: ['build', 'PyTorch'],
      after: ['installation'],
      niceness: niceness.others,
      offline: true,
      command: [
        'bash',
        'scripts/test/test-torch.sh',
        ...filesOf('torch'),
        ...leftOutOfTorch.map((file) => `--ignore=${file}`),
        ...filter,
      ],
    },
    {
      ...testsOf('versions'),
      name: 'versions of Node',
      suites: ['versions'],
      niceness: niceness.others,
      needs: ['build', 'Node 24'],
      after: ['tests with PyTorch'],
      offline: true,
      command: [node, MOCHA, '--config', 'test/versions/mocharc.json', ...filter],
    },
    {
      name: 'build of the suite',
      suites: ['vscode'],
      needs: ['build'],
      command: [node, 'scripts/build/build.mjs', 'suite'],
      repeat: 'npm run build',
    },
    {
      ...testsOf('vscode'),
      name: 'tests inside VS Code',
      suites: ['vscode'],
      needs: ['build of the suite', 'VS Code and Chromium'],
      after: ['types', 'package'],
      command: [node, 'test/vscode/run-suite.ts'],
      attempts: WINDOW_ATTEMPTS,
    },
    {
      ...testsOf('ui'),
      name: 'user-interface tests',
      suites: ['ui'],
      needs: ['package', 'VS Code and Chromium'],
      after: ['tests inside VS Code'],
      command: [node, MOCHA, '--config', withFiles('ui', 'test/vscode/ui.mocharc.json', filesOf('ui')), ...filter],
      attempts: WINDOW_ATTEMPTS,
      resumes: true,
    },
  ];
  return steps.filter((step) => !step.isDone && (step.suites?.some((suite) => suites.includes(suite)) ?? true));
}

/** @type {(isChosen: (file: string) => boolean, changed: readonly string[]) => readonly string[]} */
function allUnitFiles(isChosen, changed) {
  const found = ['test', 'examples']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(
        (file) => `${folder}/${file.replaceAll('\\', '/')}`,
      ),
    )
    .filter((file) => file.endsWith('.test.ts'));
  const ofChanged = new Set(testsOfChanged(changed, found));
  return [...new Set([...LONGEST, ...found])].filter((file) => isChosen(file) || ofChanged.has(file));
}

/**
 * The path of a configuration of Mocha that has these files instead of its own, if there are any.
 * @type {(suite: Suite, config: string, files: readonly string[]) => string}
 */
function withFiles(suite, config, files) {
  if (files.length === 0) return config;
  const copy = `out/${suite}.mocharc.json`;
  const { spec = [], ...settings } = JSON.parse(readFileSync(config, 'utf8'));
  // Scenarios in one window keep their order.
  const ordered = files.toSorted((a, b) => spec.indexOf(a) - spec.indexOf(b));
  mkdirSync('out', { recursive: true });
  writeFileSync(copy, JSON.stringify({ ...settings, spec: ordered }));
  return copy;
}
