// `npm test`: installs missing packages and builds, then runs lint, type checks and all unit tests, the long ones at a
// reduced size. With `-- --complete`, unit tests have their full size, and the suites for VS Code, Python, PyTorch, Slurm and
// the installation run too; a suite that this machine cannot run is then a failure. `-- --unit` has only the
// installation beside the unit tests at full size, and `-- --suite=NAME` runs one of `SUITES` alone. The last line is
// `N passed, N failed`. This script needs no packages.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import os from 'node:os';
import { isInstalled } from '../setup/install-folder.mjs';
import {
  missingForInstallation,
  missingForPython,
  missingForSlurm,
  missingForTorch,
  missingForVsCode,
} from './missing-tools.mjs';

const LOGS = 'out/logs';
/** The steps of each suite, after the installation and the build. With `--unit`, the suites cover all steps. */
const SUITES = {
  vscode: ['build of the suite', 'VS Code and Chromium', 'tests inside VS Code'],
  ui: ['package', 'VS Code and Chromium', 'user-interface tests'],
  python: ['Python package'],
  slurm: ['Slurm of one node'],
  torch: ['PyTorch', 'tests with PyTorch'],
};
const suite = process.argv.find((argument) => argument.startsWith('--suite='))?.slice('--suite='.length);
if (suite !== undefined && !Object.hasOwn(SUITES, suite)) {
  console.error(`expected one of the suites ${Object.keys(SUITES).join(', ')}, found \`${suite}\``);
  process.exit(2);
}
const isSelected = ({ name }) => suite === undefined || ['install', 'build', ...SUITES[suite]].includes(name);
const isComplete = process.argv.includes('--complete') || suite !== undefined;
const isReduced = !isComplete && !process.argv.includes('--unit');
const onlyUnit = isReduced || process.argv.includes('--unit');
const node = process.execPath;
/**
 * Started directly, because `npx` takes half a second of processor time, and the files in `.bin` need a shell on
 * Windows.
 */
const mocha = 'node_modules/mocha/bin/mocha.js';
const reporter = 'test/vscode/harness/result-reporter.cjs';
/**
 * Settings of V8 for the processes of unit tests, which save processor time.
 *
 * - New objects have more MB, and one thread collects them, because the other cores run tests too.
 * - Code is not discarded, because later files need it again.
 * - Code is optimized later and in smaller pieces, because most of it runs briefly. Other versions of V8 than that of
 *   Node 20 can refuse these options.
 */
const UNIT_SETTINGS = [
  '--max-semi-space-size=32',
  '--no-parallel-scavenge',
  '--no-flush-bytecode',
  ...(process.versions.v8.startsWith('11.')
    ? ['--interrupt-budget=500000', '--max-inlined-bytecode-size-cumulative=200']
    : []),
];
/**
 * The longest file runs first, so that no process waits for it at the end. It is excluded below, because files that are
 * named twice run twice.
 */
const longest = 'test/language/fuzz.test.ts';
/** Its setup types for a minute, and can time out while the other suites are being installed, so it runs last. */
const latest = 'test/authoring/authoring.test.ts';
/** Their time limits only measure the product while no other step competes for the processor. */
const timed = ['test/language/fuzz-files.test.ts', 'test/server/blocks.test.ts'];
const unitTests = ['test', 'examples']
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true }).map((file) => `${folder}/${file.replaceAll('\\', '/')}`),
  )
  .filter((file) => file.endsWith('.test.ts') && ![longest, latest, ...timed].includes(file));
/** The files are listed in a configuration, because a command line of Windows is too short for them. */
const UNIT_CONFIG = 'out/unit.mocharc.json';
const withoutVsCode = onlyUnit ? undefined : missingForVsCode();
const withoutTorch = onlyUnit ? undefined : missingForTorch();

/**
 * Lists run in parallel, the steps of a list one after the other. A step also waits for the steps that it `needs`.
 * Tests in VS Code and tests in browsers are in one list, because both at once take half as much processor time again,
 * and end later. Meanwhile, steps with `lowPriority` run. The unit tests use all cores and find most failures, so the
 * long suites wait for them. The timed tests run alone between the two.
 *
 * A step that drives a window of VS Code or a browser has two `attempts`, because these sometimes lose a key or a frame
 * on a busy machine. What failed in the first attempt is listed at the end as unsteady. A step that `resumes` leaves
 * out the files that have passed.
 *
 * In an `offline` step, Node reaches no other machine.
 */
const lists = [
  [
    { name: 'install', skip: isInstalled(), command: [node, 'scripts/setup/install.mjs'] },
    // The tests run the bundles of the package, so that these are built only once.
    { name: 'build', command: [node, 'scripts/build/prepare.mjs'] },
    {
      name: 'unit tests',
      offline: true,
      command: [
        node,
        ...UNIT_SETTINGS,
        mocha,
        '--parallel',
        '--jobs',
        String(Math.min(os.availableParallelism(), 4)),
        '--reporter',
        reporter,
        '--config',
        UNIT_CONFIG,
      ],
      results: 'out/unit.json',
    },
    {
      name: 'timed tests',
      needs: ['PyTorch', 'VS Code and Chromium', 'installation'],
      offline: true,
      command: [node, ...UNIT_SETTINGS, mocha, '--exit', '--reporter', reporter, ...timed],
      results: 'out/timed.json',
    },
  ],
  [
    {
      name: 'build of the suite',
      needs: ['build'],
      skip: onlyUnit,
      command: [node, 'scripts/build/build.mjs', 'suite'],
    },
    { name: 'package', skip: onlyUnit, command: [node, 'scripts/release/package.mjs'] },
    {
      name: 'Slurm of one node',
      skip: onlyUnit,
      missing: missingForSlurm,
      offline: true,
      command: ['bash', 'scripts/test/test-slurm.sh'],
      results: 'out/slurm.json',
    },
    {
      name: 'Python package',
      skip: onlyUnit,
      missing: missingForPython,
      offline: true,
      command: ['bash', 'scripts/test/test-python.sh'],
      results: 'out/python.json',
    },
    {
      name: 'PyTorch',
      skip: onlyUnit || withoutTorch !== undefined,
      command: ['bash', 'scripts/setup/setup-torch.sh'],
    },
    {
      name: 'tests with PyTorch',
      needs: ['timed tests'],
      skip: onlyUnit,
      missing: () => withoutTorch,
      lowPriority: true,
      offline: true,
      command: ['bash', 'scripts/test/test-torch.sh'],
      results: 'out/torch.json',
    },
  ],
  [
    {
      name: 'VS Code and Chromium',
      skip: onlyUnit || withoutVsCode !== undefined,
      command: ['bash', 'scripts/setup/setup-vscode.sh'],
    },
    {
      name: 'tests inside VS Code',
      needs: ['build of the suite', 'timed tests'],
      skip: onlyUnit,
      missing: () => withoutVsCode,
      command: [node, '--import', 'tsx', 'test/vscode/run-suite.ts'],
      results: 'out/vscode.json',
      attempts: 2,
    },
    {
      name: 'user-interface tests',
      needs: ['package'],
      skip: onlyUnit,
      missing: () => withoutVsCode,
      command: [node, mocha, '--config', 'test/vscode/ui.mocharc.json'],
      results: 'out/ui.json',
      attempts: 2,
      resumes: true,
    },
  ],
  [
    {
      name: 'lint',
      needs: ['install'],
      lowPriority: true,
      command: [node, 'node_modules/@biomejs/biome/bin/biome', 'check', '.'],
    },
    { name: 'types', needs: ['build'], lowPriority: true, command: [node, 'scripts/test/check-types.mjs'] },
    // At normal priority, because it calls a plugin, whose time limit is on the clock.
    {
      name: 'installation',
      skip: isReduced,
      missing: missingForInstallation,
      needs: ['package'],
      command: [node, mocha, '--config', 'test/install/mocharc.json'],
      results: 'out/install.json',
    },
  ],
];

let passed = 0;
let failed = 0;
const broken = [];
const unsteady = [];
const leftOut = [];
/** Repeated at the end, where they are found without reading the output of ten thousand tests. */
const failures = [];

mkdirSync(LOGS, { recursive: true });
const unitConfig = { ...JSON.parse(readFileSync('.mocharc.json', 'utf8')), spec: [longest, ...unitTests, latest] };
writeFileSync(UNIT_CONFIG, JSON.stringify(unitConfig));
const ended = new Map();
for (const steps of lists) {
  let last = Promise.resolve();
  for (const step of steps) {
    const needed = () => Promise.all((step.needs ?? []).map((name) => ended.get(name)));
    last = last.then(needed).then(() => runIfPossible(step));
    ended.set(step.name, last);
  }
}
await Promise.all(ended.values());

// A failed step without tests, such as the linter, counts as one failure.
const uncounted = broken.filter((name) => !/test/.test(name)).length;
if (unsteady.length > 0) console.log(`\nunsteady, passed in the second attempt:\n${unsteady.join('\n')}`);
if (failures.length > 0) console.log(`\n${failures.join('\n')}`);
if (leftOut.length > 0)
  console.log(`\nleft out${isComplete ? ', which counts as failed' : ''}:\n${leftOut.join('\n')}`);
if (broken.length > 0) console.log(`\nfailed: ${broken.join(', ')}`);
failed = broken.length > 0 ? Math.max(1, failed + uncounted) : failed;
if (isComplete) failed += leftOut.length;
if (isReduced) {
  console.log(`
Long tests ran at a reduced size, and those without a smaller size are listed as pending. \`npm test -- --complete\` runs all
of them in full (100,000 parses, every optimizer on every problem, all examples with their claims, killed and resumed runs),
and adds the suites for VS Code, the browser, Python, PyTorch, Slurm and the installation.`);
}
console.log(`\n${passed} passed, ${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;

/** Without an installation or a build, all further steps would fail. */
async function runIfPossible(step) {
  if (step.skip || !isSelected(step) || broken.includes('install') || broken.includes('build')) return;
  const reason = step.missing?.();
  if (reason === undefined) await run(step);
  else leftOut.push(`  ${step.name}: ${reason}`);
}

/**
 * Runs a step and prints its output when it ends, so that the output of parallel steps is not mixed. Until then it is
 * in its log file.
 */
async function run(step) {
  const { name, results, attempts = 1 } = step;
  if (results) rmSync(results, { force: true });
  const log = `${LOGS}/${name.replaceAll(' ', '-')}.txt`;
  console.log(`== ${name} begins: ${log}`);
  const started = performance.now();
  const status = await execute(step, log);
  const seconds = ((performance.now() - started) / 1000).toFixed(0);
  console.log(`\n== ${name}\n${readFileSync(log, 'utf8')}== ${name}: ${status === 0 ? 'ok' : 'failed'} (${seconds} s)`);
  const counts = results && existsSync(results) ? JSON.parse(readFileSync(results, 'utf8')) : undefined;
  const ok = status === 0 && (!results || counts?.passed > 0);
  const reasons = counts?.failures ?? [];
  if (!ok && attempts > 1) {
    const nBroken = broken.length;
    const finished = Object.entries((step.resumes && counts?.finished) || {});
    for (const [, nPassed] of finished) passed += nPassed;
    const command = [...step.command, ...finished.flatMap(([file]) => ['--ignore', file])];
    await run({ ...step, command, attempts: attempts - 1 });
    if (broken.length === nBroken) unsteady.push(...(reasons.length > 0 ? reasons : [name]));
    return;
  }
  passed += counts?.passed ?? 0;
  failed += counts?.failed ?? 0;
  failures.push(...reasons);
  if (!ok) broken.push(name);
}

/** Returns the exit code. */
async function execute({ command: [file, ...args], lowPriority, offline, results }, log) {
  const env = {
    ...process.env,
    SYNCLINE_SHOTS: 'off',
    SYNCLINE_TEST_SIZE: isReduced ? 'reduced' : 'complete',
    ...(results && { SYNCLINE_RESULTS: results }),
  };
  // With the certificates of a proxy, every process of Node 20 reads all certificates first, which takes 50 ms.
  if (offline) delete env.NODE_EXTRA_CA_CERTS;
  const output = openSync(log, 'w');
  const child = spawn(file, args, { stdio: ['ignore', output, output], env });
  closeSync(output);
  if (lowPriority && child.pid) os.setPriority(child.pid, Math.min(os.getPriority() + 10, 19));
  try {
    const [status] = await once(child, 'exit');
    return status;
  } catch (error) {
    // The command does not exist.
    appendFileSync(log, `${error}\n`);
    return 1;
  }
}
