/** CPU time and memory of commands that each stress one part of the runtime. An argument selects rows by a pattern. */
import { readFileSync } from 'node:fs';
import { MULTI_TREE } from '../runtime/bodies/topology-aware.ts';
import { costOf } from './command-cost.ts';
import { reportCost } from './rows.ts';

interface Study {
  readonly name: string;
  readonly text: string;
  readonly command?: readonly string[];
}

const withTenSeeds = (line: string): string => `experiment e { train ${line} vary lr = [0.1, 1] repeat 10 }`;

const STUDIES: readonly Study[] = [
  {
    name: 'twenty short runs of leastSquares',
    text: `experiment e {
  train leastSquares(gaussianRegression(samples: 50, features: 100), batch: 2) with sgd(0.001) for 1 steps
  repeat 20
}`,
  },
  {
    name: 'an algorithm that calls a recursive function',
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
    name: '1,000 rounds of 320 clients with a deadline and failures',
    text: `optimizer impatient(limit: time) { x = x - 0.01 * average(gradientAt(x), deadline: limit) }
experiment e {
  train quadratic([1, 3], noise: 0.1) with impatient(840 ms)
    across workers(320, computeTime: lognormal(200 ms, sigma: 0.3), gradient: 4 MB, timeToFailure: 10 min, restart: 60 s)
    on switched(320, bandwidth: 10 Gbps) using parameterServer for 1000 steps
}`,
  },
  {
    name: '10,000 rounds of 32 clients with backup workers',
    text: `experiment e {
  train quadratic([1, 3], noise: 0.1) with sgd(0.01)
    across workers(32, computeTime: lognormal(200 ms, sigma: 0.3), gradient: 4 MB, barrier: backupWorkers(4))
    on switched(32, bandwidth: 10 Gbps) using parameterServer for 10_000 steps
}`,
  },
  {
    name: 'curves of ten seeds, softmax regression',
    text: withTenSeeds('softmaxRegression(digits, batch: 16) with sgd(lr) for 300 steps'),
  },
  {
    name: 'curves of ten seeds, timed workers',
    text: withTenSeeds(
      'logisticRegression(blobs, batch: 8) with sgd(lr) across workers(8, computeTime: exponential(1 s)) for 500 steps',
    ),
  },
  {
    name: 'MultiTree on 8x8, flits, 2 MB',
    text: `experiment e {
  allreduce 2 MB on torus(8, 8, bandwidth: 16 GB/s, latency: 150 ns, interfaces: 4) using multitree(rule: paper)
  fidelity packet(flowControl: message, sharing: flit, prioritized: true, buffer: 5088 B)
}`,
  },
  {
    name: 'skewed all-to-all on 128 ranks',
    text: `experiment e {
  sendrecv [(k div 127, (k div 127 + 1 + k mod 127) mod 128, (1 + (k * k * 7919) mod 100003) * 100 B) for k in 0 ..< 128 * 127]
    on leafSpine(8, 16, 8, bandwidth: 400 Gbps) using direct
  routes ecmp
}`,
  },
  {
    name: 'check of the written MultiTree',
    command: ['check'],
    text: `${MULTI_TREE}\nexperiment e { allreduce 1 GiB on torus(16, 16, bandwidth: 16 GB/s) using multiTree }`,
  },
  { name: 'run of the written matching', text: readFileSync('test/bench/matching.syncline', 'utf8') },
];

const pattern = new RegExp(process.argv[2] ?? '');
for (const { name, text, command = ['run', '--jobs', '1'] } of STUDIES) {
  if (pattern.test(name)) reportCost(name, costOf(text, command));
}
