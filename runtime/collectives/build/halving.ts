/**
 * Recursive halving for any sequence of pairings, and the doubling that reverses it. In each round, a rank exchanges half of its remaining
 * data with its partner. Algorithms only define the partners; the chunks follow from them.
 */
import type { TransferSink } from '../../api/schedule.ts';

export interface Halving {
  readonly nRanks: number;
  readonly nRounds: number;
  /** For each round and rank, at `round * nRanks + rank`: the partner, and the first chunk that the rank keeps. */
  readonly partner: Int32Array;
  readonly firstChunk: Int32Array;
}

/**
 * `partnerOf` pairs 2^p ranks in p rounds. In each round, the partner of the partner must be the rank itself. Ranks that later rounds
 * connect hold the same chunks. Of each pair, the rank that is connected with the smallest number keeps the lower half, so that each rank
 * always holds one range of chunks.
 */
export function planHalving(nRanks: number, partnerOf: (rank: number, round: number) => number): Halving {
  const nRounds = Math.log2(nRanks);
  const partner = new Int32Array(nRounds * nRanks);
  const firstChunk = new Int32Array(nRounds * nRanks);
  for (let round = 0; round < nRounds; round++) {
    for (let rank = 0; rank < nRanks; rank++) partner[round * nRanks + rank] = partnerOf(rank, round);
  }

  /** The smallest rank that this and the later rounds connect with each rank. */
  let smallest = Int32Array.from({ length: nRanks }, (_, rank) => rank);
  for (let round = nRounds - 1; round >= 0; round--) {
    const joined = smallest.slice();
    for (let rank = 0; rank < nRanks; rank++) {
      const other = smallest[partner[round * nRanks + rank]];
      firstChunk[round * nRanks + rank] = smallest[rank] > other ? nRanks >> (round + 1) : 0;
      joined[rank] = Math.min(smallest[rank], other);
    }
    smallest = joined;
  }
  for (let i = nRanks; i < firstChunk.length; i++) firstChunk[i] += firstChunk[i - nRanks];
  return { nRanks, nRounds, partner, firstChunk };
}

/**
 * Writes step `step` (0 .. 2 nRounds - 1) for nRanks chunks from `from` on. The doubling reverses the rounds. `rankOf`
 * maps the ranks of the plan to the ranks of the network.
 */
export function emitHalvingStep(
  { nRanks, nRounds, partner, firstChunk }: Halving,
  step: number,
  out: TransferSink,
  from = 0,
  rankOf: (rank: number) => number = (rank) => rank,
): void {
  const reducing = step < nRounds;
  const round = reducing ? step : 2 * nRounds - 1 - step;
  const size = nRanks >> (round + 1);
  const row = round * nRanks;
  for (let rank = 0; rank < nRanks; rank++) {
    const other = partner[row + rank];
    if (reducing) out.reduce(from + firstChunk[row + other], rankOf(rank), rankOf(other), size);
    else out.copy(from + firstChunk[row + rank], rankOf(rank), rankOf(other), size);
  }
}
