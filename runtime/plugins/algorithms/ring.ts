/** Ring all-reduce: every rank sends one chunk to the next rank of the ring in each step. */

import type { TransferSink } from '../../api/schedule.ts';
import {
  channelsParam,
  emitRingPlaces,
  emitRingStep,
  idleCards,
  isRankOrder,
  RING_ORDER_PARAM,
  type Ring,
  ringOfChannel,
  ringOrder,
  ringSteps,
} from '../../collectives/index.ts';
import { defineOrderingAlgorithm } from '../../networks/index.ts';
import { ringSchedule, searchedChannels } from './nccl/rings.ts';
import { ringsPart } from './shared/cluster-parts.ts';
import { sendRun } from './shared/cluster-runs.ts';

export const ring = defineOrderingAlgorithm({
  name: 'ring',
  summary: 'One ring through all ranks; in every step, each rank sends one chunk to the next.',
  doc: `The message of S bytes is split into n chunks. In the first n - 1 steps (reduce-scatter) each rank adds the received chunk to its own and
sends the sum to the next rank; in the last n - 1 steps (all-gather), the ranks forward the results.

**Cost** \`2 (n - 1) (L + S / (n B))\` with latency L and bandwidth B of a link: no algorithm sends fewer bytes per rank, but the number
of latencies grows with n. The formula requires that neighbours on the ring have a link; otherwise, transfers share links.

On a grid, the order of the ranks is a Hamiltonian cycle, in which consecutive ranks are neighbours. Every torus has one, and every mesh with an even
side. On all other networks, the ring goes from node to node, which is the order of the rank numbers on the built-in topologies. Most neighbours are
then on the same switch, and on a fat-tree or BiGraph, two messages of a step never share a link. The ring of the MultiTree authors uses another
switch in each step instead, so every step has the longest path.

**Irregular graphs** If that order shares links or takes a slow cable, a single ring also tries a walk around the widest spanning tree, which uses no link
twice. The faster one runs. Grids, full meshes, networks with nodes, placed jobs, \`order: rank\` and \`run\` in a body keep their order.

The ring only sends in one direction. It uses a quarter of the links of a 2D torus, and one NIC per node of GPUs.

**Channels** NCCL runs one ring per NIC. With \`channels: 8\`, there are eight rings, each with 1/8 of the message; between nodes
whose GPUs have one NIC each, ring k uses rail k. With c NICs of bandwidth B, and NVLink that is faster than all NICs
together, large messages take \`2 (n - 1) S / (n c B)\`. On grids, the rings alternate in direction. If all pairs of ranks have a link,
n - 1 rings share none (n - 2 on 4 and 6 ranks), and reach the bound \`2 S / (n B)\`. Channels skip a ring with a slow cable if sharing another one is faster.
On a network with several planes, the rings take them in turn. On other direct cables between up to 32 ranks, such as the NVLinks of an imported server,
the search of \`nccl\` finds a ring for each channel. These rings run where they are faster, except with \`order: rank\`.

**Large clusters** On large predefined machines, only two nodes are simulated, which gives the same time by symmetry. With channels, it is an estimate
on an odd number of nodes, and where the rings have more than 33 million messages.

**Validated**: the time equals the formula on rings, tori, meshes with an even side and fully connected networks; ASTRA-sim 2.0 gives
the same within 0.11 % (8 and 64 ranks, 1 MiB to 1 GiB). On k x k grids with even k, the order of the ranks is the same as in the MultiTree authors' simulator.`,
  cites: [
    {
      authors: 'P. Patarasuk, X. Yuan',
      title: 'Bandwidth optimal all-reduce algorithms for clusters of workstations',
      venue: 'Journal of Parallel and Distributed Computing 69(2)',
      year: 2009,
    },
  ],
  params: {
    order: RING_ORDER_PARAM,
    channels: channelsParam('rings'),
  },
  examples: ['ring', 'ring(order: rank)', 'ring(channels: 8)'],
  byLinks: 'oneForm',
  searchesRings: ({ channels }) => channels > 1,
  keepsNumbers: ({ order }) => order === 'rank',
  gathersForOthers: true,
  advice: (shape, { channels }) => idleCards('ring', shape, channels),
  onCluster: (cluster, { channels }, message) => sendRun(cluster, message) ?? ringsPart(cluster, message, channels),
  successors: (network, { order }) => {
    const { nRanks } = network.shape;
    const rankAt = ringOrder(network, order);
    const next: number[] = [];
    for (let place = 0; place < nRanks; place++) next[rankAt(place)] = rankAt((place + 1) % nRanks);
    return next;
  },
  build: (network, { order, channels = 1 }) => {
    const searched = network.shape.grid ? undefined : searchedChannels(network, channels);
    if (searched) return ringSchedule(searched);
    const { nRanks } = network.shape;
    const lone = ringOrder(network, order);
    const circles = Array.from({ length: channels }, (_, nth): Ring => {
      const findRank = ringOfChannel(network.shape, lone, nth, channels);
      const rankAt = channels === 1 ? lone : tabulated(findRank, nRanks);
      return { length: nRanks, rankAt, firstChunk: nth * nRanks, chunksPerPiece: 1, firstPiece: 0 };
    });
    const nSteps = ringSteps(nRanks);
    const places: Ring = { ...circles[0], rankAt: (place) => place };
    const emitAtZero = (step: number, out: TransferSink) => emitRingPlaces(places, step, out, nRanks - 1, 2);
    const ranks = isRankOrder(nRanks, lone) ? undefined : Array.from({ length: nRanks }, (_, place) => lone(place));
    return {
      nRanks,
      nChunks: channels * nRanks,
      ...(channels > 1 && { channelOf: (chunk) => Math.floor(chunk / nRanks) }),
      nSteps,
      stepsPerPhase: nSteps / 2,
      ...(channels === 1 && {
        symmetry: { dims: [nRanks], parts: [{ order: [0], forward: true }], emitAtZero, ...(ranks && { ranks }) },
      }),
      emit: (step, out) => {
        for (const circle of circles) emitRingStep(circle, step, out);
      },
    };
  },
});

/** Every step needs every rank. The table is filled at first use, because size checks build huge schedules without reading them. */
function tabulated(rankAt: Ring['rankAt'], nRanks: number): Ring['rankAt'] {
  let ranks: Int32Array | undefined;
  const fill = () => new Int32Array(nRanks).map((_, place) => rankAt(place));
  return (place) => {
    ranks ??= fill();
    return ranks[place];
  };
}
