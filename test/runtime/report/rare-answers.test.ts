/** Answers that no example has, with values from closed forms. */
import assert from 'node:assert/strict';
import { reportOf } from './report-of.ts';

const ENGINES = 'fidelity how\nvary how = [flow, flow(calls: lockstep)]';

const ANSWERS: Readonly<Record<string, readonly [lines: string, expected: RegExp]>> = {
  // Both send 2 * 3/4 of the message over the cable of each rank.
  'a tie with every engine': [
    `allreduce 1 MB on switched(4, bandwidth: 1 GB/s) using alg\nvary alg = [ring, halvingDoubling]\n${ENGINES}`,
    /are tied with every engine.*1\.5 ms/,
  ],
  // 3 steps that send 3 times the message, against 6 steps that send 1.75 times the message.
  'winners that depend on the size, but not on the engine': [
    `allreduce size on switched(8, bandwidth: 1 GB/s, latency: 1 us) using alg
    vary alg = [recursiveDoubling, halvingDoubling]\nvary size = [64 B, 8 MB]\n${ENGINES}`,
    /The engines agree on the winner in each of the 2 settings\./,
  ],
  'missed targets in a sweep over engines': [
    `train quadratic([1]) with sgd(lr) across workers(2, gradient: 1 MB) on switched(2, bandwidth: 1 GB/s) using ring
    until loss <= 0.01 within 5 steps\nvary lr = [0.01, 0.5]\n${ENGINES}`,
    /Runs are incomplete at 2 of 4 points\./,
  ],
  // The loss after one step is c (1 - c)^2 / 2.
  'the worst value of a condition': [
    'train quadratic([c]) with sgd(1) for 1 steps\nvary c = [0.1, 0.4, 0.8]',
    /is highest at `c = 0.4`: 0.072, against 0.0405 .* and 0.016/,
  ],
  // The loss is (1 - lr)^20 / 2.
  'how many other losses rose': [
    'train quadratic([1]) with sgd(lr) for 10 steps\nvary lr = [0.5, 2.1, 2.15, 2.2]',
    /rose from 0.5 at step 0 to 3.36 at step 10; it also rose at 2 other points/,
  ],
  // 0.5 * 0.9^4
  'the nearest of points that all miss the target': [
    'train quadratic([1], noise: 1e-9) with sgd(lr) until loss <= 0.01 within 2 steps\nvary lr = [0.01, 0.1]\nrepeat 2',
    /the nearest has 0.328 on average after 2 steps, with `lr = 0.1`/,
  ],
};

describe('the answer', () => {
  for (const [what, [lines, expected]] of Object.entries(ANSWERS))
    it(`states ${what}`, async () => assert.match(String((await reportOf(lines)).answer?.text), expected));

  for (const [goal, pattern, expected] of [
    ['minimize dollars', /costs ([\d.]+) % more/, (low: number, high: number) => 100 * (high / low - 1)],
    ['maximize dollars', /has dollars = ([\d.]+) against/, (low: number) => low],
    ['maximize days', /has days = ([\d.]+) against/, (low: number) => low],
    ['minimize tokensPerSecond', /has tokensPerSecond = ([\d.]+) against/, (_: number, high: number) => high],
  ] as const) {
    it(`compares the second plan for \`${goal}\``, async () => {
      const { answer, rows } = await reportOf(
        'pretrain llama3_8b with parallel(tensor: tp, zero: 1, batch: 8) on h100(nodes: 1) for 1e10 tokens',
        'search tp = [4, 8]',
        goal,
      );
      const [low, high] = rows.map((row) => Number(row[goal.split(' ')[1]])).sort((a, b) => a - b);
      const stated = Number(pattern.exec(String(answer?.text).replaceAll(',', ''))?.[1]);
      assert.ok(Math.abs(stated / expected(low, high) - 1) < 0.005, answer?.text);
    });
  }
});
