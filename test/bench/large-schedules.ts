/**
 * Schedules near the size limits, checked and run once each:
 * `node --import tsx test/bench/large-schedules.ts [PART OF A NAME]`.
 */

import { judge } from './goals.ts';
import { onThisMachine } from './reference.ts';
import { measured } from './run-large.ts';

const LINK = 'bandwidth: 50 GB/s, latency: 500 ns';
const AROUND = `algorithm around {
  chunks n
  for s in 0 ..< n - 1 { step { for r in 0 ..< n { reduce (r - s + n) mod n from r to (r + 1) mod n } } }
  for s in 0 ..< n - 1 { step { for r in 0 ..< n { copy (r + 1 - s + n) mod n from r to (r + 1) mod n } } }
}`;

/** Goals are in seconds of processor time on the nominal machine, and in MB. */
const ROWS = [
  {
    name: 'ring(channels: 8) with ncclCosts, 128 nodes',
    lines: 'allreduce 1 GiB on h100(nodes: 128) using ring(channels: 8)\nfidelity ncclCosts',
    goal: { seconds: 6, megabytes: 700 },
  },
  {
    name: 'an all-reduce body, 2,048 ranks',
    lines: `allreduce 64 MiB on ring(2048, ${LINK}) using around`,
    goal: { seconds: 3, megabytes: 500 },
  },
  {
    name: 'multitree, torus of 4,096 ranks',
    lines: `allreduce 64 MiB on torus(64, 64, ${LINK}) using multitree`,
    goal: { seconds: 6, megabytes: 400 },
  },
  {
    name: 'swing, 64 x 64 torus',
    lines: 'allreduce 512 MiB on torus(64, 64, bandwidth: 400 Gbps, latency: 400 ns) using swing',
    goal: { seconds: 60, megabytes: 4000 },
  },
  {
    name: 'synthesized all-gather, 24 x 24 mesh',
    lines: `allgather 1 GiB on mesh(24, 24, ${LINK}) using synthesized`,
    goal: { seconds: 10, megabytes: 1000 },
  },
];

const row = ([name, ...cells]: readonly string[]): void =>
  console.log(name.padEnd(46) + cells.map((cell) => cell.padStart(10)).join(''));

row(['large schedules', 'processor', 'goal', 'memory', 'goal']);
for (const { name, lines, goal } of ROWS.filter((one) => one.name.includes(process.argv[2] ?? ''))) {
  const most = onThisMachine(goal.seconds);
  const { seconds, megabytes, refusal } = measured(lines, AROUND);
  if (refusal) throw new Error(`expected ${name} to run, found: ${refusal}`);
  const verdict = judge(name, Math.max(seconds / most, megabytes / goal.megabytes));
  const times = [seconds, most].map((value) => `${value.toFixed(1)} s`);
  const memory = [megabytes, goal.megabytes].map((value) => `${value.toFixed(0)} MB`);
  row([name, ...times, ...memory, verdict]);
}
