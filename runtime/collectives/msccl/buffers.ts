/** What the input and output buffers of a GPU hold in each collective, as in NCCL. */
import type { Program } from './program.ts';

/** Chunks have their numbers in the schedule. An all-to-all numbers them by source, and then by destination. */
export interface Buffers {
  /** Per position: the chunk at the start, and the chunk that is expected at the end. */
  readonly input: readonly number[];
  readonly output: readonly number[];
  /** In place, the smaller buffer is the GPU's part of the larger one. */
  readonly inPlaceOffset: { readonly i: number; readonly o: number };
}

export function buffersOf({ collective, nRanks, nChunks }: Program, rank: number): Buffers {
  const perRank = nChunks / nRanks;
  const offset = rank * perRank;
  const all = Array.from({ length: nChunks }, (_, chunk) => chunk);
  const own = all.slice(offset, offset + perRank);
  switch (collective) {
    case 'allReduce':
      return { input: all, output: all, inPlaceOffset: { i: 0, o: 0 } };
    case 'allGather':
      return { input: own, output: all, inPlaceOffset: { i: offset, o: 0 } };
    case 'reduceScatter':
      return { input: all, output: own, inPlaceOffset: { i: 0, o: offset } };
    case 'allToAll':
      return {
        input: all.map((position) => rank * nChunks + position),
        output: all.map((position) => Math.floor(position / perRank) * nChunks + offset + (position % perRank)),
        inPlaceOffset: { i: 0, o: 0 },
      };
  }
}

export const isSummed = ({ collective }: Program): boolean =>
  collective === 'allReduce' || collective === 'reduceScatter';
