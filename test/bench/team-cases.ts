/**
 * Many workers: softmax regression on the bundled digits with the loss at every step and full gradients, as in a first file of a user; and
 * a very small problem, for which the overhead per worker matters.
 */
import type { BoundValue } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { measureTraining } from '../../runtime/training/loop/measure-training.ts';
import type { Stop } from '../../runtime/training/loop/train.ts';
import { bound } from '../runtime/plugins/with-defaults.ts';
import type { Case } from './cases.ts';

type Named = readonly [name: string, given: Readonly<Record<string, BoundValue>>];

function team(name: string, nWorkers: number, stop: Stop, [problem, given]: Named, lr: number): Case {
  return {
    name,
    work: { count: stop.steps, unit: 'steps' },
    prepare: () => {
      const parts = {
        problem: bound(builtinCatalog.find('problem', problem)!, given),
        optimizer: bound(builtinCatalog.find('optimizer', 'sgd')!, { lr }),
        workers: bound(builtinCatalog.find('workers', 'workers')!, { count: nWorkers }),
      };
      return () => {
        const { steps } = measureTraining(parts, stop, { seed: 1 }).metrics;
        if (steps !== stop.steps) throw new Error(`expected ${stop.steps} steps, found ${steps}`);
        return steps;
      };
    },
  };
}

const DIGITS = bound(builtinCatalog.find('dataset', 'digits')!, {});

export const TEAM_CASES: readonly Case[] = [
  team(
    'digits until a loss, 16 workers, 500 steps',
    16,
    { steps: 500, until: ({ loss }) => loss! <= 0.3 },
    ['softmaxRegression', { data: DIGITS }],
    0.5,
  ),
  team(
    '10 parameters, 64 workers, 10,000 steps',
    64,
    { steps: 10_000 },
    ['quadratic', { dimension: 10, noise: 0.1 }],
    0.01,
  ),
];
