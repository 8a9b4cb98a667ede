/**
 * Block coordinate geometric median descent: 20 workers, 10,000 dimensions, 100 steps with blocks of 10 %. The peer is a NumPy
 * program with the same accuracy on the same machine.
 */

import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { measureTraining } from '../../runtime/training/loop/measure-training.ts';
import { bound } from '../runtime/plugins/with-defaults.ts';
import type { Case } from './cases.ts';
import { numpySeconds } from './numpy-seconds.ts';

export const BLOCK_CASES: readonly Case[] = ['mean', 'median'].map((memory) => ({
  name: `bgmd, 20 workers, memory: ${memory}`,
  work: { count: 100, unit: 'steps' },
  peerSeconds: () => numpySeconds('bgmd-numpy.py', memory),
  prepare: () => {
    const parts = {
      problem: bound(builtinCatalog.find('problem', 'quadratic')!, { dimension: 10_000, noise: 0.1 }),
      optimizer: bound(builtinCatalog.find('optimizer', 'bgmd')!, { lr: 0.1, memory }),
      workers: bound(builtinCatalog.find('workers', 'workers')!, { count: 20 }),
    };
    return () => {
      const { distance, unfinished } = measureTraining(parts, { steps: 100 }, { seed: 1 }).metrics;
      if (!(distance! < 100 && unfinished === 0))
        throw new Error(`expected a run that comes nearer, found ${distance}`);
      return distance!;
    };
  },
}));
