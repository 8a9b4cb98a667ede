/** The least time of a collective that the published rates of a machine allow: `timeLowerBound` of its network for large messages. */
import type { Measured } from '../../collectives/schedule/collectives.ts';
import { type NcclMachine, nRanksOf } from './machine.ts';

/** Seconds, without latencies. */
export function boundOf(machine: NcclMachine, collective: Measured, size: number): number {
  const { gpus, nodes, inside, card: nic, sums } = machine;
  const nRanks = nRanksOf(machine);
  if (nRanks === 1) return 0;
  const ofRank = (gpus > 1 ? inside : 0) + (nodes > 1 ? nic : 0);
  const ofNode = nodes > 1 ? nic * gpus : Number.POSITIVE_INFINITY;
  // Switches that reduce need every contribution once; others each part of the message from all ranks but one, in each round.
  const passes = (n: number): number => (n - 1) / n;
  switch (collective) {
    case 'allReduce':
      return sums
        ? size * Math.max(1 / ofRank, 1 / ofNode)
        : 2 * size * Math.max(passes(nRanks) / ofRank, passes(nodes) / ofNode);
    case 'allToAll':
      return size * Math.max(passes(nRanks) / ofRank, (gpus * passes(nodes)) / ofNode);
    case 'allGather':
    case 'reduceScatter':
      return size * Math.max(passes(nRanks) / ofRank, passes(nodes) / ofNode);
    default:
      return size / ofRank;
  }
}
