/**
 * CPU time of whole studies on one thread, as a share of version 0.7.0: `node --import tsx test/bench/studies.ts [PATTERN]`
 * measures the rows whose names match. Build first.
 */
import path from 'node:path';
import { median } from 'simple-statistics';
import { type CommandCost, costOfRun } from './command-cost.ts';
import { judge } from './goals.ts';
import { releasedBuild } from './released-build.ts';

interface Study {
  readonly name: string;
  readonly goal: number;
  readonly maxMegabytes?: number;
  readonly text: string;
}

const STUDIES: readonly Study[] = [
  {
    name: 'twenty short runs of leastSquares',
    goal: 0.2,
    text: `experiment e {
  train leastSquares(gaussianRegression(samples: 50, features: 100), batch: 2) with sgd(0.001) for 1 steps
  repeat 20
}`,
  },
  {
    name: 'recursive',
    goal: 0.55,
    text: `/** The fastest broadcast to k ranks in the postal model: a message takes 3 time units, and its sender is free after 1. */
fn finish(k: count) {
  if k == 1 { return 0 }
  let least = 1000
  for given in 1 ..< k { least = min(least, max(1 + finish(k - given), 3 + finish(given))) }
  return least
}
algorithm postal {
  require finish(n) == 9 "expected 9 time units"
  step { for r in 1 ..< n { reduce 0 from r to 0 } }
  step { for r in 1 ..< n { copy 0 from 0 to r } }
}
experiment e { allreduce 1 MiB on switched(15, bandwidth: 25 GB/s) using postal }`,
  },
  {
    name: 'deadline',
    goal: 0.7,
    maxMegabytes: 200,
    text: `optimizer impatient(limit: time) { x = x - 0.01 * average(gradientAt(x), deadline: limit) }
experiment e {
  train quadratic([1, 3], noise: 0.1) with impatient(840 ms)
    across workers(320, computeTime: lognormal(200 ms, sigma: 0.3), gradient: 4 MB, timeToFailure: 10 min, restart: 60 s)
    on switched(320, bandwidth: 10 Gbps) using parameterServer for 1000 steps
}`,
  },
  {
    name: 'backup',
    goal: 0.7,
    maxMegabytes: 200,
    text: `experiment e {
  train quadratic([1, 3], noise: 0.1) with sgd(0.01)
    across workers(32, computeTime: lognormal(200 ms, sigma: 0.3), gradient: 4 MB, barrier: backupWorkers(4))
    on switched(32, bandwidth: 10 Gbps) using parameterServer for 10_000 steps
}`,
  },
];

const N_PAIRS = 3;

const released = releasedBuild('046839c1');
const pattern = new RegExp(process.argv[2] ?? '');

for (const { name, goal, maxMegabytes = Infinity, text } of STUDIES.filter((study) => pattern.test(study.name))) {
  if (!released) {
    console.log(`${name}: no release: ${judge(name, undefined)}`);
    continue;
  }
  const costIn = (dist: string): CommandCost => costOfRun(dist, text, ['--jobs', '1']);
  const pairs = Array.from({ length: N_PAIRS }, () => ({
    before: costIn(released),
    now: costIn(path.resolve('dist')),
  }));
  const share = median(pairs.map(({ before, now }) => now.seconds / before.seconds));
  const seconds = median(pairs.map(({ now }) => now.seconds));
  const megabytes = median(pairs.map(({ now }) => now.megabytes));
  const verdict = judge(name, Math.max(share / goal, megabytes / maxMegabytes));
  console.log(
    `${name}: ${seconds.toFixed(2)} s, a share of ${share.toFixed(2)}, goal ${goal}; ${megabytes.toFixed(0)} MB: ${verdict}`,
  );
}
