/**
 * Sampling: 5,000 steps of equivariant SVGD with 50 particles and a group of four elements. The peer is a NumPy program on the
 * same machine.
 */

import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { measureTraining } from '../../runtime/training/loop/measure-training.ts';
import { bound } from '../runtime/plugins/with-defaults.ts';
import type { Case } from './cases.ts';
import { numpySeconds } from './numpy-seconds.ts';

const STEPS = 5000;

export const SAMPLER_CASES: readonly Case[] = [
  {
    name: 'equivariant SVGD, 50 particles, C_4',
    work: { count: STEPS, unit: 'steps' },
    peerSeconds: () => numpySeconds('svgd-numpy.py'),
    prepare: () => {
      const group = bound(builtinCatalog.find('group', 'cyclic')!, { order: 4 });
      const parts = {
        problem: bound(builtinCatalog.find('problem', 'gaussianMixture')!, {}),
        optimizer: bound(builtinCatalog.find('optimizer', 'svgd')!, { lr: 0.02, particles: 50, group, bandwidth: 0.2 }),
      };
      return () => {
        const { steps, diverged } = measureTraining(parts, { steps: STEPS }, { seed: 1 }).metrics;
        if (steps !== STEPS || diverged !== 0) throw new Error(`expected ${STEPS} steps, found ${steps}`);
        return steps;
      };
    },
  },
];
