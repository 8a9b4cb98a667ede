/** The two levels of `hierarchical` on nodes that differ in their ranks. Each shard has one leader in every node. */
import type { PartialNodes } from '../../../api/network.ts';
import type { Schedule, TransferSink } from '../../../api/schedule.ts';
import { emitRingStep, leadersOfChannels, type Ring, ringSteps } from '../../../collectives/index.ts';

export function partialNodesSchedule(nRanks: number, nodes: PartialNodes): Schedule {
  const leaders = leadersOfChannels(nodes);
  const nNodes = nodes.ranks.length;
  const nInside = nodes.ranks.reduce((most, { length }) => Math.max(most, length), 0) - 1;
  const nBetween = ringSteps(nNodes);
  const rings = leaders.map(
    (ranks, shard): Ring => ({
      length: nNodes,
      rankAt: (node) => ranks[node],
      firstChunk: shard * nNodes,
      chunksPerPiece: 1,
      firstPiece: 0,
    }),
  );

  /** A shard travels around its node: partial sums end at its leader, and the result starts there. */
  function emitInside(step: number, out: TransferSink, action: 'reduce' | 'copy'): void {
    for (const [node, ranks] of nodes.ranks.entries()) {
      if (step >= ranks.length - 1) continue;
      for (const [shard, ofShard] of leaders.entries()) {
        const place = ranks.indexOf(ofShard[node]) + step + (action === 'reduce' ? 1 : 0);
        out[action](shard * nNodes, ranks[place % ranks.length], ranks[(place + 1) % ranks.length], nNodes);
      }
    }
  }

  return {
    nRanks,
    nChunks: leaders.length * nNodes,
    nSteps: 2 * nInside + nBetween,
    stepsPerPhase: nInside + nBetween / 2,
    emit: (step, out) => {
      if (step < nInside) emitInside(step, out, 'reduce');
      else if (step >= nInside + nBetween) emitInside(step - nInside - nBetween, out, 'copy');
      else for (const ring of rings) emitRingStep(ring, step - nInside, out);
    },
  };
}
