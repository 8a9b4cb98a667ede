/** Bit sets of the chunks that each rank has or will receive, which are compared 32 chunks at a time. Rank r begins with chunk r. */
import type { Regions } from './fast-regions.ts';

export interface ChunkSets {
  /** Number of chunks that `src` has and `dst` neither has nor will receive. */
  countWanted(src: number, dst: number): number;
  /**
   * The rarest of these chunks, counted over all ranks that have or will receive it; -1 if there is none. Among equal ones, prefers the own
   * chunk of `src`, then the next higher numbers. Between regions, chunks that the whole region of `dst` lacks go first.
   */
  rarest(src: number, dst: number): number;
  /** Marks a chunk that is on its way to `dst`. */
  send(dst: number, chunk: number): void;
  /** Marks a chunk that has arrived at the rank. */
  arrive(rank: number, chunk: number): void;
}

export function createChunkSets(n: number, regions?: Regions): ChunkSets {
  const nWords = Math.ceil(n / 32);
  const has = new Int32Array(n * nWords);
  /** Chunks that have arrived or are on their way: a row per rank, then a row per region. */
  const awaits = new Int32Array(2 * n * nWords);
  const nMissing = new Int32Array(n).fill(n);
  const takesDuplicates = (rank: number): boolean => regions !== undefined && nMissing[rank] >= regions.minMissing;
  const nHolders = new Int32Array(n).fill(1);
  /** Number of chunks by the number of ranks that have them. No chunk has fewer than `lowest`. */
  const nHeldBy = new Int32Array(n + 2);
  nHeldBy[1] = n;
  let lowest = 1;
  for (let rank = 0; rank < n; rank++) {
    arrive(rank, rank);
    expect(rank, rank);
  }
  return { countWanted, rarest, send, arrive };

  function expect(rank: number, chunk: number): void {
    awaits[rank * nWords + (chunk >> 5)] |= 1 << chunk;
    nMissing[rank]--;
    if (regions) awaits[(n + regions.regionOf[rank]) * nWords + (chunk >> 5)] |= 1 << chunk;
  }

  /** The row of `awaits` for the region of `dst`, or for `dst` itself within a region. */
  function rowOf(src: number, dst: number): number {
    return regions && regions.regionOf[src] !== regions.regionOf[dst] ? n + regions.regionOf[dst] : dst;
  }

  function countWanted(src: number, dst: number): number {
    const row = takesDuplicates(dst) ? dst : rowOf(src, dst);
    let count = 0;
    for (let w = 0; w < nWords; w++) count += countBits(has[src * nWords + w] & ~awaits[row * nWords + w]);
    return count;
  }

  function rarest(src: number, dst: number): number {
    const chunk = rarestMissing(src, rowOf(src, dst));
    return chunk < 0 && takesDuplicates(dst) ? rarestMissing(src, dst) : chunk;
  }

  function rarestMissing(src: number, row: number): number {
    let best = -1;
    let fewest = n + 1;
    const first = src >> 5;
    const fromSrc = -1 << src;
    // The word with the own chunk of `src` is read twice: first the bits from this chunk on, at the end the bits before it.
    for (let i = 0; i <= nWords; i++) {
      const w = first + i < nWords ? first + i : first + i - nWords;
      let wanted = has[src * nWords + w] & ~awaits[row * nWords + w];
      if (i === 0) wanted &= fromSrc;
      else if (i === nWords) wanted &= ~fromSrc;
      for (; wanted !== 0; wanted &= wanted - 1) {
        const chunk = 32 * w + 31 - Math.clz32(wanted & -wanted);
        if (nHolders[chunk] >= fewest) continue;
        best = chunk;
        fewest = nHolders[chunk];
        if (fewest === lowest) return best;
      }
    }
    return best;
  }

  function send(dst: number, chunk: number): void {
    expect(dst, chunk);
    nHeldBy[nHolders[chunk]++]--;
    nHeldBy[nHolders[chunk]]++;
    while (nHeldBy[lowest] === 0) lowest++;
  }

  function arrive(rank: number, chunk: number): void {
    has[rank * nWords + (chunk >> 5)] |= 1 << chunk;
  }
}

function countBits(word: number): number {
  let pairs = word - ((word >>> 1) & 0x55555555);
  pairs = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((pairs + (pairs >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}
