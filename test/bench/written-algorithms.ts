/** Searches that are written in the language, on 256 ranks, beside the last release without graph functions. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { multitree } from '../../runtime/plugins/algorithms/multitree.ts';
import { MULTI_TREE } from '../runtime/bodies/topology-aware.ts';
import { judge } from './goals.ts';
import { releasedBuild } from './released-build.ts';

const PEER = '57547a43';
const FILE = 'out/bench-written.syncline';
const USAGE = 'out/bench-written.txt';
const HOOK = './out/bench-written-hook.cjs';

const onTorus = (name: string): string =>
  `\nexperiment e { allreduce 1 GiB on torus(16, 16, bandwidth: 16 GB/s) using ${name} }`;
const matching = readFileSync('test/bench/matching.syncline', 'utf8');

const CASES = [
  {
    name: 'check of the written MultiTree',
    command: 'check',
    goal: 4 / 23,
    before: multitree.written + onTorus('trees'),
    now: MULTI_TREE + onTorus('multiTree'),
  },
  { name: 'run of the written matching', command: 'run', goal: 3 / 11.5, before: matching, now: matching },
];

/** Includes child processes. */
function cpuSeconds(folder: string, command: string, text: string): number {
  writeFileSync(FILE, text);
  writeFileSync(USAGE, '');
  const env = { ...process.env, SYNCLINE_CACHE: 'off', NODE_OPTIONS: `--require ${HOOK}` };
  execFileSync(process.execPath, [`${folder}/cli.cjs`, command, FILE], { env, stdio: 'pipe' });
  return readFileSync(USAGE, 'utf8')
    .split(' ')
    .reduce((sum, microseconds) => sum + Number(microseconds) / 1e6, 0);
}

const released = releasedBuild(PEER);
if (released) {
  mkdirSync('out', { recursive: true });
  writeFileSync(
    HOOK,
    `if (require('node:worker_threads').isMainThread) process.on('exit', () => {
      require('node:fs').appendFileSync('${USAGE}', Object.values(process.cpuUsage()).join(' ') + ' ');
    });`,
  );
  for (const { name, command, goal, before, now } of CASES) {
    const seconds = cpuSeconds('dist', command, now);
    const ratio = seconds / cpuSeconds(released, command, before);
    const found = `${seconds.toFixed(1)} CPU s, ${ratio.toFixed(2)} of the time of ${PEER}`;
    console.log(`${name}: ${found}, goal ${goal.toFixed(2)}  ${judge(name, ratio / goal)}`);
  }
}
