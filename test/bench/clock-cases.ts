/** Steps of many workers on a problem with ten parameters and the clock of a network: measures the loop, not the gradients. */
import assert from 'node:assert/strict';
import type { BoundValue } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { measureTraining } from '../../runtime/training/loop/measure-training.ts';
import { trainEach } from '../runtime/bodies/methods/run-file.ts';
import { bound } from '../runtime/plugins/with-defaults.ts';
import type { Case } from './cases.ts';

const exponential = bound(builtinCatalog.find('law', 'exponential')!, { mean: 0.01 });
const asynchronous = bound(builtinCatalog.find('barrier', 'asynchronous')!, {});

const LOOP_CASES: readonly Case[] = (
  [
    ['64 workers, 10,000 steps', 10_000, { count: 64, computeTime: 0.01 }],
    ['1,000 asynchronous workers', 100_000, { count: 1000, computeTime: exponential, barrier: asynchronous }],
  ] as const satisfies readonly (readonly [string, number, Readonly<Record<string, BoundValue>>])[]
).map(([name, steps, workers]) => ({
  name,
  work: { count: steps, unit: 'steps' },
  prepare: () => {
    const load = { links: [], busy: [], time: 0.001 };
    const parts = {
      problem: bound(builtinCatalog.find('problem', 'quadratic')!, { dimension: 10, curvatures: [1] }),
      optimizer: bound(builtinCatalog.find('optimizer', 'sgd')!, { lr: 0.0005 }),
      workers: bound(builtinCatalog.find('workers', 'workers')!, workers),
      traffic: {
        collectives: () => ({ among: () => [{ loadIn: () => load, bytes: 1000, left: 0 }], inGroups: () => [] }),
      },
    };
    return () => {
      const { wallClock } = measureTraining(parts, { steps }, { seed: 1 }).metrics;
      if (!(wallClock! > 0)) throw new Error('expected the clock to run');
      return wallClock!;
    };
  },
}));

const CLIENTS = `topology phones {
  node client[1000]
  switch hub
  for i in 0 ..< 1000 {
    link client[i] <-> hub (bandwidth: (10 + (i * 617) mod 1000) * 1 Mbps, latency: (5 + i mod 37) * 1 ms)
  }
}
optimizer written {
  let isChosen = permutation(workers, shared: true)[worker] < 100
  let g = 0 * x
  if isChosen { g = gradientAt(x) }
  x = x - 0.1 * average(g, weight: isChosen)
}`;
const FED_AVG = 'localSgd(0.1, period: 1, participation: 10%)';

const ROUND_CASES: readonly Case[] = [
  ['ring', FED_AVG],
  ['parameterServer', FED_AVG],
  ['parameterServer', 'written'],
].map(([algorithm, rule]) => ({
  name: `100 of 1,000 unequal clients, ${algorithm}${rule === FED_AVG ? '' : ', written'}`,
  work: { count: 1000, unit: 'rounds' },
  prepare: () => async () => {
    const line = `train quadratic([1, 4]) with rule across workers(1000, computeTime: 1 s, gradient: 10 MB)
      on phones using ${algorithm} for 1000 steps`;
    return (await trainEach(CLIENTS, line, [rule]))[0].metrics.wallClock!;
  },
}));

const PAIRS_CASE: Case = {
  name: 'AD-PSGD on 1,000 workers of one switch',
  work: { count: 100_000, unit: 'exchanges' },
  prepare: () => async () => {
    const line = `train quadratic([1, 4]) with rule across workers(1000, computeTime: exponential(100 ms), gradient: 10 MB)
      on switched(1000, bandwidth: 1 GB/s) for 100_000 steps`;
    return (await trainEach('', line, ['adPsgd(0.01)']))[0].metrics.wallClock!;
  },
};

const REFUSAL_CASES: readonly Case[] = [
  ['partner on 50,000 workers', 'pairs', 'workers(50000) on switched(50000, bandwidth: 1 GB/s)'],
  ['period 1e9 with backup workers', 'localSgd(0.1, period: 1e9)', 'workers(4, barrier: backupWorkers(1))'],
].map(([name, rule, across]) => ({
  name: `refusal of ${name}`,
  prepare: () => async () => {
    const pairs = 'optimizer pairs { x = (x + partner(x)) / 2 - 0.1 * gradient }';
    const run = trainEach(pairs, `train quadratic([1, 4]) with rule across ${across} for 20 steps`, [rule]);
    await assert.rejects(run, /expected at most/);
    return 1;
  },
}));

export const CLOCK_CASES: readonly Case[] = [...LOOP_CASES, ...ROUND_CASES, PAIRS_CASE, ...REFUSAL_CASES];
