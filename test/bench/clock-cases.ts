/** Steps of many workers on a problem with ten parameters and the clock of a network: measures the loop, not the gradients. */
import type { BoundValue } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { measureTraining } from '../../runtime/training/loop/measure-training.ts';
import { bound } from '../runtime/plugins/with-defaults.ts';
import type { Case } from './cases.ts';

const exponential = bound(builtinCatalog.find('law', 'exponential')!, { mean: 0.01 });
const asynchronous = bound(builtinCatalog.find('barrier', 'asynchronous')!, {});

export const CLOCK_CASES: readonly Case[] = (
  [
    ['64 workers, 10,000 steps', 1, 10_000, { count: 64, computeTime: 0.01 }],
    ['1,000 asynchronous workers', 3, 100_000, { count: 1000, computeTime: exponential, barrier: asynchronous }],
  ] as const satisfies readonly (readonly [string, number, number, Readonly<Record<string, BoundValue>>])[]
).map(([name, time, steps, workers]) => ({
  name,
  goal: { time },
  work: { count: steps, unit: 'steps' },
  prepare: () => {
    const parts = {
      problem: bound(builtinCatalog.find('problem', 'quadratic')!, { dimension: 10, curvatures: [1] }),
      optimizer: bound(builtinCatalog.find('optimizer', 'sgd')!, { lr: 0.0005 }),
      workers: bound(builtinCatalog.find('workers', 'workers')!, workers),
      traffic: { collectives: () => ({ among: () => [{ time: 0.001, bytes: 1000, left: 0 }], inGroups: () => [] }) },
    };
    return () => {
      const { wallClock } = measureTraining(parts, { steps }, { seed: 1 }).metrics;
      if (!(wallClock! > 0)) throw new Error('expected the clock to run');
      return wallClock!;
    };
  },
}));
