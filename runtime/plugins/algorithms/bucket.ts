/** Bucket all-reduce: 2m copies of the dimension-wise ring on an m-dimensional torus, one per port of a rank. */

import type { Finding } from '../../api/issue.ts';
import type { NetworkShape } from '../../api/network.ts';
import type { ChunkOrder } from '../../api/schedule.ts';
import { dimensionsOf, emitSweepStep, type Sweep, sweepSteps } from '../../collectives/index.ts';
import { defineOrderingAlgorithm } from '../../networks/index.ts';

export const bucket = defineOrderingAlgorithm({
  name: 'bucket',
  summary: 'Rings along one dimension of a torus after the other, in 2m copies that use all ports at the same time.',
  doc: `On a torus of m dimensions the message of S bytes is split into 2m parts. Each part is reduce-scattered along the rings of one dimension,
the result along the rings of the next dimension, and so on; the all-gather uses the dimensions in reverse order. Two parts start with each dimension,
in opposite directions. So no two parts use a link at the same time, and all links of a rank are busy during the whole run. Dimensions
of side 1 are ignored.

**Cost** on a torus of m equal sides k of at least 3, with n = k^m ranks, latency L and bandwidth B of a link: \`2 m (k - 1) L + (n - 1)
S / (n m B)\`. This is the bandwidth bound: for large messages, no all-reduce is faster on such a torus. With unequal sides, the parts
change the dimension at different times and wait for each other. A side of 2 only has one cable for both directions.

**Needs** a torus. \`hierarchical\` is similar to one of its parts and works on other grids too.

**Validated**: the time equals the formula on square and cubic tori; tests check bytes and steps on all others.`,
  cites: [
    {
      authors: 'N. Jain, Y. Sabharwal',
      title: 'Optimal bucket algorithms for large MPI collectives on torus interconnects',
      venue: 'ICS',
      year: 2010,
    },
    {
      authors: 'D. De Sensi, T. Bonato, D. Saam, T. Hoefler',
      title: 'Swing: Short-cutting Rings for Higher Bandwidth Allreduce',
      venue: 'NSDI',
      year: 2024,
    },
  ],
  examples: ['bucket', 'bucket()'],
  requires: needsTorus,
  build: ({ shape: { nRanks, grid } }) => {
    const { dims } = grid!;
    const all = dimensionsOf(dims);
    const long = dims.flatMap((side, d) => (side > 1 ? [d] : []));
    const parts = long.flatMap((_, start): ChunkOrder[] => {
      const order = [...long.slice(start), ...long.slice(0, start)];
      return [true, false].map((forward) => ({ order, forward }));
    });
    const sweeps = parts.map(({ order, forward }, i): Sweep => {
      return { dimensions: order.map((d) => all[d]), forward, firstChunk: i * nRanks };
    });
    const stepsPerPhase = sweepSteps(long.map((d) => all[d]));
    return {
      nRanks,
      nChunks: Math.max(1, sweeps.length) * nRanks,
      nSteps: 2 * stepsPerPhase,
      stepsPerPhase,
      symmetry: {
        dims,
        parts,
        emitAtZero: (step, out) => {
          for (const sweep of sweeps) emitSweepStep(sweep, nRanks, step, out, true);
        },
      },
      emit: (step, out) => {
        for (const sweep of sweeps) emitSweepStep(sweep, nRanks, step, out);
      },
    };
  },
});

function needsTorus({ grid }: NetworkShape): readonly Finding[] {
  if (grid?.wrap) return [];
  return [
    {
      code: 'algorithm/requires',
      message: `\`bucket\` needs a torus, found ${grid ? `a mesh of ${grid.dims.join(' x ')}` : 'a network without a grid'}`,
      hint: `use \`torus(r, c, ...)\`, or the algorithm \`hierarchical\`, which runs on meshes too${grid ? '' : '; for a torus with a failed cable, use `linkFault`'}`,
    },
  ];
}
