/**
 * The layout of large arrays with one cell per chunk and rank: groups of 16 chunks, each stored rank by rank. Consecutive transfers mostly have
 * nearby chunks and ranks; with one row per chunk, each of them would miss the TLB.
 */
export const countCells = (nChunks: number, nRanks: number): number => 16 * Math.ceil(nChunks / 16) * nRanks;

export function cellOf(chunk: number, rank: number, nRanks: number): number {
  return Math.imul(chunk & ~15, nRanks) + (rank << 4) + (chunk & 15);
}
