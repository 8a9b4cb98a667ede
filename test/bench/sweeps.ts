/**
 * Large sweeps with the command line: the overhead per point, the time of a second run, and the speedup with two workers. Needs a machine
 * with two idle cores.
 *
 * Two cores of a virtual machine can share one core of the host, so that even independent processes are not twice as fast. The speedup of
 * two workers is therefore compared with that of two separate processes.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { onThisMachine } from './reference.ts';
import { report } from './rows.ts';

const N_POINTS = 10_000;
/** Points that take microseconds, so that only the overhead is measured. */
const CHEAP = `experiment cheap "Ten thousand points" {
  allreduce size on ring(4, bandwidth: 16 GB/s) using ring
  fidelity analytic
  vary size = 1 KiB .. ${N_POINTS} KiB by 1 KiB
}
`;
/**
 * Long enough that the start, which is not parallel, does not matter. With larger learning rates the weights become
 * subnormal, which Intel CPUs compute many times more slowly.
 */
const LONG = `experiment long "Forty trainings" {
  train quadratic(dimension: 100) with sgd(lr: lr) for 1_000_000 steps
  vary lr = 1e-6 .. 1e-4 in 40
}
`;

const folder = mkdtempSync(path.join(tmpdir(), 'syncline-bench-'));

const optionsOf = (cache: string) => ({ env: { ...process.env, SYNCLINE_CACHE: cache } });

function commandOf(name: string, text: string, options: readonly string[]): string[] {
  const file = path.join(folder, name);
  writeFileSync(file, text);
  return ['dist/cli.cjs', 'run', file, '--format', 'csv', ...options];
}

/** In seconds, for the whole command. */
function secondsOf(name: string, text: string, cache: string, ...options: readonly string[]): number {
  const command = commandOf(name, text, options);
  const start = performance.now();
  const { status, stderr } = spawnSync(process.execPath, command, {
    encoding: 'utf8',
    maxBuffer: 1e9,
    ...optionsOf(cache),
  });
  if (status !== 0) throw new Error(`expected ${name} to run, found: ${stderr}`);
  return (performance.now() - start) / 1000;
}

/** In seconds, until two processes have each run the whole file with one worker. */
async function secondsOfPair(name: string, text: string): Promise<number> {
  const command = commandOf(name, text, ['--jobs', '1']);
  const start = performance.now();
  const pair = [0, 1].map(() => spawn(process.execPath, command, { stdio: 'ignore', ...optionsOf('off') }));
  const codes = await Promise.all(pair.map(async (child) => (await once(child, 'exit'))[0]));
  if (codes.some((code) => code !== 0)) throw new Error(`expected ${name} to run twice, found exit codes ${codes}`);
  return (performance.now() - start) / 1000;
}

const best = (run: () => number): number => Math.min(run(), run());

try {
  const [fresh, kept] = ['fresh', 'kept'].map((name) => path.join(folder, name));
  const first = best(() => secondsOf('cheap.syncline', CHEAP, fresh, '--fresh', '--jobs', '1'));
  report('10,000 cheap points', first, 's');
  secondsOf('cheap.syncline', CHEAP, kept, '--jobs', '1');
  const second = best(() => secondsOf('cheap.syncline', CHEAP, kept, '--jobs', '1'));
  report('10,000 points from the cache', second, 's', { goal: onThisMachine(1) });
  // Alternates both, because the speed of a shared machine changes over time.
  let [one, two, pair] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  for (let turn = 0; turn < 2; turn++) {
    one = Math.min(one, secondsOf('long.syncline', LONG, 'off', '--jobs', '1'));
    two = Math.min(two, secondsOf('long.syncline', LONG, 'off', '--jobs', '2'));
    pair = Math.min(pair, await secondsOfPair('long.syncline', LONG));
  }
  report('forty trainings on two threads', two, 's', { peers: { 'one thread': one, 'two processes': pair / 2 } });
} finally {
  rmSync(folder, { recursive: true, force: true });
}
