/** The table of ranks by chunks that the debugger and the network view show. */
import type { PlayedSchedule } from '../../api/network-picture.ts';
import type { Holdings } from './holdings.ts';

export interface ChunkCell {
  /** The ranks whose data it has, such as `0-2, 5`, `all`, or `·` for none. */
  readonly text: string;
  readonly state: 'partial' | 'complete' | 'duplicated';
}

/** An all-to-all has a column for each destination, and other collectives have one for each chunk. */
export interface ChunkTable {
  readonly nColumns: number;
  heading(column: number): string;
  columnOf(chunk: number): number;
  cell(rank: number, column: number): ChunkCell;
}

export function chunkTable({ nRanks, nChunks, hasPairs }: PlayedSchedule, holdings: Holdings): ChunkTable {
  const listed = (ranks: readonly number[]): string => (ranks.length === nRanks ? 'all' : asRanges(ranks) || '·');
  if (hasPairs) {
    const perPair = nChunks / nRanks ** 2;
    const pieces = [...Array(perPair).keys()];
    return {
      nColumns: nRanks,
      heading: (column) => `for rank ${column}`,
      columnOf: (chunk) => Math.floor(chunk / perPair) % nRanks,
      cell(rank, column) {
        const sources = [...Array(nRanks).keys()].filter((source) =>
          pieces.every((piece) => holdings.isComplete(rank, (source * nRanks + column) * perPair + piece)),
        );
        return { text: listed(sources), state: rank === column && sources.length === nRanks ? 'complete' : 'partial' };
      },
    };
  }
  return {
    nColumns: nChunks,
    heading: (chunk) => `chunk ${chunk}`,
    columnOf: (chunk) => chunk,
    cell(rank, chunk) {
      const text = listed(holdings.contributions(rank, chunk));
      const duplicates = holdings.duplicates(rank, chunk);
      if (duplicates.length > 0) return { text: `${text} (${listed(duplicates)} repeated)`, state: 'duplicated' };
      return { text, state: holdings.isComplete(rank, chunk) ? 'complete' : 'partial' };
    },
  };
}

/** `ranks` are in ascending order. */
function asRanges(ranks: readonly number[]): string {
  const starts = ranks.filter((rank, i) => rank !== ranks[i - 1] + 1);
  const ends = ranks.filter((rank, i) => rank !== ranks[i + 1] - 1);
  return starts.map((start, i) => (start === ends[i] ? `${start}` : `${start}-${ends[i]}`)).join(', ');
}
