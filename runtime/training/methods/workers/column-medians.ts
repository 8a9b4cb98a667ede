/**
 * The median or trimmed mean of each coordinate over the workers. A selection network orders several columns together,
 * without branches that depend on the data. Insertion sort mispredicts about once per number.
 */
import { MAX_SORTED_ROWS, tryTrimmedMeans } from '../../../base/vector/aggregation.ts';
import { medianOf, sortedColumn } from '../columns.ts';
import { selectionNetwork } from '../selection-network.ts';

/** Writes the median of each column of `rows` (nRows x the length of `out`). NaN counts as the largest value. */
export type ColumnMedians = (rows: Float64Array, out: Float64Array) => void;

export function createColumnMedians(nRows: number): ColumnMedians {
  const sorted = new Float64Array(nRows);
  const tryNetwork = createNetwork(nRows, (nRows - 1) >> 1);
  return (rows, out) => {
    const isDone = tryNetwork(rows, out);
    for (let j = 0; j < out.length; j++) {
      // A mean loses the sign of a zero.
      if (isDone && out[j] !== 0) continue;
      sortedColumn(rows, out.length, j, sorted);
      out[j] = medianOf(sorted);
    }
  };
}

/** The mean of each column without its `trim` smallest and `trim` largest values. */
export function createTrimmedMeans(nRows: number, trim: number): ColumnMedians {
  const sorted = new Float64Array(nRows);
  const tryNetwork = createNetwork(nRows, trim);
  return (rows, out) => {
    if (tryNetwork(rows, out)) return;
    for (let j = 0; j < out.length; j++) {
      sortedColumn(rows, out.length, j, sorted);
      let sum = 0;
      for (let rank = trim; rank < nRows - trim; rank++) sum += sorted[rank];
      out[j] = sum / (nRows - 2 * trim);
    }
  };
}

function createNetwork(nRows: number, trim: number): (rows: Float64Array, out: Float64Array) => boolean {
  if (nRows > MAX_SORTED_ROWS || nRows <= Math.max(0, 2 * trim)) return () => false;
  const ranks = Array.from({ length: nRows - 2 * trim }, (_, k) => trim + k);
  const network = Int32Array.from(selectionNetwork(nRows, ranks).flat());
  return (rows, out) => tryTrimmedMeans(rows, nRows, network, trim, out);
}
