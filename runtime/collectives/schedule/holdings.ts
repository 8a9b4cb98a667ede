/** Computes whose contributions each chunk of each rank contains after a step, by replaying the schedule. */
import type { PlayedSchedule } from '../../api/network-picture.ts';

export interface Holdings {
  /** The contributing ranks, in ascending order. */
  contributions(vertex: number, chunk: number): readonly number[];
  /** The ranks that contribute more than once. */
  duplicates(vertex: number, chunk: number): readonly number[];
  /** Whether it has the final value of the chunk. */
  isComplete(vertex: number, chunk: number): boolean;
  /** The fraction of the chunks that it needs and has completed. */
  finished(vertex: number): number;
}

/** Limit of memory: twice 16 MB in words of 32 contributions. */
const MAX_WORDS = 4_000_000;

/** `undefined` if it would need too much memory. */
export function holdingsAfter(nSteps: number, schedule: PlayedSchedule): Holdings | undefined {
  const { nRanks, nChunks, steps, ways, first, last } = schedule;
  const nWords = Math.ceil(nRanks / 32);
  const nVertices = ways.reduce((most, way) => Math.max(most, way[0] + 1, way[way.length - 1] + 1), nRanks);
  if (nVertices * nChunks * nWords > MAX_WORDS) return undefined;
  const held = new Uint32Array(nVertices * nChunks * nWords);
  const doubled = new Uint32Array(held.length);
  const complete = new Uint32Array(nChunks * nWords);
  const firstWord = (vertex: number, chunk: number): number => (vertex * nChunks + chunk) * nWords;
  const ranks = Array.from({ length: nRanks }, (_, rank) => rank);
  const chunks = Array.from({ length: nChunks }, (_, chunk) => chunk);
  for (const chunk of chunks) {
    for (const rank of first ? [first[chunk]] : ranks) {
      held[firstWord(rank, chunk) + (rank >> 5)] = 1 << rank;
      complete[chunk * nWords + (rank >> 5)] |= 1 << rank;
    }
  }
  for (const transfers of steps.slice(0, nSteps)) {
    // A step reads all values before it writes any.
    const sent = transfers.map(([, chunk, count, way]) => {
      const from = firstWord(ways[way][0], chunk);
      return [held, doubled].map((words) => words.slice(from, from + count * nWords));
    });
    for (const [i, [adds, chunk, , way]] of transfers.entries()) {
      const to = firstWord(ways[way][ways[way].length - 1], chunk);
      const [once, twice] = sent[i];
      for (const [word, bits] of once.entries()) {
        doubled[to + word] = twice[word] | (adds ? doubled[to + word] | (held[to + word] & bits) : 0);
        held[to + word] = adds ? held[to + word] | bits : bits;
      }
    }
  }
  const ranksIn = (words: Uint32Array) => (vertex: number, chunk: number) =>
    ranks.filter((rank) => (words[firstWord(vertex, chunk) + (rank >> 5)] >>> rank) & 1);
  const isComplete = (vertex: number, chunk: number): boolean => {
    const at = firstWord(vertex, chunk);
    for (let word = 0; word < nWords; word++) {
      if (held[at + word] !== complete[chunk * nWords + word] || doubled[at + word] !== 0) return false;
    }
    return true;
  };
  return {
    contributions: ranksIn(held),
    duplicates: ranksIn(doubled),
    isComplete,
    finished(vertex) {
      const needed = last ? chunks.filter((chunk) => last[chunk] === vertex) : chunks;
      return needed.filter((chunk) => isComplete(vertex, chunk)).length / Math.max(1, needed.length);
    },
  };
}
