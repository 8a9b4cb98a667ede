/**
 * Gossip on a torus of 10,000 workers with a million activated edges: plain, and accelerated with the constants of the torus from their
 * formulas.
 */
import type { BoundValue } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { measureTraining } from '../../runtime/training/loop/measure-training.ts';
import { graphOf } from '../../runtime/training/methods/gossip/graph-of.ts';
import { buildTopology } from '../runtime/collectives/schedule/built.ts';
import { bound } from '../runtime/plugins/with-defaults.ts';
import type { Case } from './cases.ts';

const SIDE = 100;
const N = SIDE ** 2;
const RINGS = 1_000_000;

/** All 2 n edges are equivalent: lambda2 of a ring, divided by their number, and a resistance of n - 1. */
const OF_TORUS = { connectivity: (2 - 2 * Math.cos((2 * Math.PI) / SIDE)) / (2 * N), resistance: N - 1 };

export const GOSSIP_CASES: readonly Case[] = (
  [
    ['randomizedGossip', 'gossip', {}],
    ['continuizedGossip', 'accelerated gossip', OF_TORUS],
  ] as const satisfies readonly (readonly [string, string, Readonly<Record<string, BoundValue>>])[]
).map(([kind, label, given]) => ({
  name: `${label}, 10,000 nodes, 1e6 rings`,
  work: { count: RINGS, unit: 'rings' },
  prepare: () => {
    const network = buildTopology('torus', { dims: [SIDE, SIDE], bandwidth: 1e9, latency: 0 });
    const graph = graphOf(network);
    const parts = {
      problem: bound(builtinCatalog.find('problem', 'consensus')!, {}),
      optimizer: bound(builtinCatalog.find('optimizer', kind)!, given),
      graph,
    };
    return () => {
      const { relativeError, meanDrift } = measureTraining(parts, { steps: RINGS }, { seed: 1 }).metrics;
      if (!(relativeError! < 0.01 && meanDrift! < 1e-12)) throw new Error('expected the mean to spread and to stay');
      return relativeError!;
    };
  },
}));
