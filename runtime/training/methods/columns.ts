/** Sorted columns of a matrix with one row per worker, for aggregation rules that treat each coordinate separately. */
import { rowsOf, writeMean } from '../../api/device/formulas.ts';
import { isOnDevice } from '../../api/device/vectors.ts';
import { tryColumnMeans, trySquaredDistances } from '../../base/vector/aggregation.ts';

/** Length from which the built-in sort is faster than insertion sort. */
const LONG = 48;

/** Writes column `i` of a matrix with `dimension` columns to `column`, in ascending order with NaN at the end. */
export function sortedColumn(rows: Float64Array, dimension: number, i: number, column: Float64Array): void {
  const n = column.length;
  if (n > LONG) {
    for (let row = 0; row < n; row++) column[row] = rows[row * dimension + i];
    column.sort();
    return;
  }
  for (let row = 0; row < n; row++) {
    const value = rows[row * dimension + i];
    let place = row;
    // The second condition moves NaN to the end.
    while (place > 0 && (column[place - 1] > value || Number.isNaN(column[place - 1]))) {
      column[place] = column[place - 1];
      place--;
    }
    column[place] = value;
  }
}

/** The median of a sorted column. For an even length, the mean of the two middle values. */
export function medianOf(sorted: Float64Array): number {
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
}

/** The mean of each coordinate over `nRows` rows. */
export function meanOfColumns(rows: Float64Array, nRows: number, out: Float64Array): void {
  const n = out.length;
  if (isOnDevice(out)) {
    writeMean(out, rowsOf(rows, n).slice(0, nRows));
    return;
  }
  if (tryColumnMeans(rows, nRows, out)) return;
  if (nRows === 1) {
    // A sum starts at 0, so that it is never -0.
    for (let i = 0; i < n; i++) out[i] = 0 + rows[i];
    return;
  }
  out.fill(0);
  let row = 0;
  // Four rows at once, in the same order, because memory is slower than additions.
  for (; row + 4 <= nRows; row += 4) {
    const [a, b, c, d] = [row * n, (row + 1) * n, (row + 2) * n, (row + 3) * n];
    for (let i = 0; i < n; i++) out[i] = out[i] + rows[a + i] + rows[b + i] + rows[c + i] + rows[d + i];
  }
  for (; row < nRows; row++) {
    const at = row * n;
    for (let i = 0; i < n; i++) out[i] += rows[at + i];
  }
  for (let i = 0; i < n; i++) out[i] /= nRows;
}

/** The squared norm of each column. Infinity if it is NaN or overflows. */
export function squaresOfColumns(rows: Float64Array, out: Float64Array): void {
  const n = out.length;
  out.fill(0);
  for (let at = 0; at < rows.length; at += n) {
    for (let i = 0; i < n; i++) out[i] += rows[at + i] * rows[at + i];
  }
  for (let i = 0; i < n; i++) if (Number.isNaN(out[i])) out[i] = Number.POSITIVE_INFINITY;
}

/** Writes the squared distances between all pairs of rows to `squared` (nRows x nRows), except for its diagonal. */
export function writeSquaredDistances(rows: Float64Array, nRows: number, squared: Float64Array): void {
  if (trySquaredDistances(rows, nRows, squared)) return;
  const n = rows.length / nRows;
  for (let a = 0; a < nRows; a++) {
    for (let b = 0; b < a; b++) {
      let sum = 0;
      for (let i = 0; i < n; i++) {
        const difference = rows[a * n + i] - rows[b * n + i];
        sum += difference * difference;
      }
      squared[a * nRows + b] = sum;
      squared[b * nRows + a] = sum;
    }
  }
}
