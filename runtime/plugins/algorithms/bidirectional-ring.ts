/** Bidirectional ring all-reduce: two rings in opposite directions, with half of the message each. */

import type { TransferSink } from '../../api/schedule.ts';
import {
  emitRingPlaces,
  emitRingStep,
  isRankOrder,
  RING_ORDER_PARAM,
  type Ring,
  ringOrder,
  ringSteps,
} from '../../collectives/index.ts';
import { defineOrderingAlgorithm } from '../../networks/index.ts';
import { searchedOrder } from './nccl/rings.ts';

export const bidirectionalRing = defineOrderingAlgorithm({
  name: 'bidirectionalRing',
  summary: 'Two rings in opposite directions, with half of the message each.',
  doc: `The message of S bytes is split into two halves of n chunks. One half is sent along the ring forwards, the other backwards, each as in
\`ring\`: n - 1 steps of reduce-scatter, then n - 1 of all-gather. Every cable of the ring carries one chunk per direction in every step.

**Cost** \`2 (n - 1) L + (n - 1) S / (n B)\` with latency L and bandwidth B of a link, for three or more ranks: as many latencies as
\`ring\` and half of its bytes per link. This is the bandwidth bound on a ring network, and uses half of the links of a 2D torus. Two
ranks only have one cable for both halves: \`L + S / B\` for large messages, one latency less than \`ring\`.

The ranks are in the same order as for \`ring\`: a Hamiltonian cycle if the grid has one, else from node to node. On other direct cables between up to 512
ranks, it also tries the ring that \`ring(channels: 2)\` searches, which runs if it is faster, except with \`order: rank\`. That search is bounded, so it can miss a
cycle; a note says if it finds none. Without a cycle, as on meshes with odd sides, both directions share links. On a single switch, there is no advantage, because each rank has one cable for both directions.

**Validated**: the time equals the formula on rings, tori, meshes with an even side and fully connected networks. On meshes of 16 and 64
ranks at 1 GiB, it is half of the time of \`ring\` within 1 %, like \`ring_bi\` of the authors of TTO.`,
  cites: [
    {
      authors: 'P. Patarasuk, X. Yuan',
      title: 'Bandwidth optimal all-reduce algorithms for clusters of workstations',
      venue: 'Journal of Parallel and Distributed Computing 69(2)',
      year: 2009,
    },
    {
      authors: 'S. Laskar, P. Majumder, S. Kim, F. Mahmud, A. Muzahid, E. J. Kim',
      title: 'Enhancing Collective Communication in MCM Accelerators for Deep Learning Training',
      venue: 'HPCA',
      year: 2024,
    },
  ],
  params: { order: RING_ORDER_PARAM },
  examples: ['bidirectionalRing', 'bidirectionalRing(order: rank)'],
  byLinks: 'oneForm',
  searchesRings: () => true,
  keepsNumbers: ({ order }) => order === 'rank',
  build: (network, { order }) => {
    const { nRanks } = network.shape;
    const searched = searchedOrder(network);
    const rankAt = searched ? (place: number) => searched[place] : ringOrder(network, order);
    const circle: Ring = { length: nRanks, rankAt, firstChunk: 0, chunksPerPiece: 1, firstPiece: 0 };
    const back: Ring = { ...circle, rankAt: (place) => rankAt(nRanks - 1 - place), firstChunk: nRanks };
    const nSteps = ringSteps(nRanks);
    // Rank 0 has the first position in one direction and the last position in the other.
    const emitAtZero = (step: number, out: TransferSink) => {
      emitRingPlaces(circle, step, out, nRanks - 1, 2);
      emitRingPlaces(back, step, out, nRanks - 2, 2);
    };
    return {
      nRanks,
      nChunks: 2 * nRanks,
      nSteps,
      stepsPerPhase: nSteps / 2,
      ...(isRankOrder(nRanks, rankAt) && {
        symmetry: { dims: [nRanks], parts: [true, false].map((forward) => ({ order: [0], forward })), emitAtZero },
      }),
      emit: (step, out) => {
        emitRingStep(circle, step, out);
        emitRingStep(back, step, out);
      },
    };
  },
});
