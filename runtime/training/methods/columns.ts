/** Sorted columns of a matrix with one row per worker, for aggregation rules that treat each coordinate separately. */
import { rowsOf, writeMean } from '../../api/device/formulas.ts';
import { isOnDevice } from '../../api/device/vectors.ts';
import { addNumbers } from '../../base/vector/add-numbers.ts';
import { memoryOfKernels } from '../../base/vector/load-kernels.ts';
import { createWorkspace } from '../../base/vector/workspace.ts';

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

/** Rows from this length on are summed with vector instructions, if their copy stays in the cache. */
const [LEAST_FOR_KERNELS, MOST_FOR_KERNELS] = [256, 32_768];
const workspace = createWorkspace({ rows: MOST_FOR_KERNELS, sum: MOST_FOR_KERNELS });

/** The mean of each coordinate over `nRows` rows. */
export function meanOfColumns(rows: Float64Array, nRows: number, out: Float64Array): void {
  const n = out.length;
  if (isOnDevice(out)) {
    writeMean(out, rowsOf(rows, n).slice(0, nRows));
    return;
  }
  if (nRows === 1) {
    // A sum starts at 0, so that it is never -0.
    for (let i = 0; i < n; i++) out[i] = 0 + rows[i];
    return;
  }
  if (n >= LEAST_FOR_KERNELS && rows.length <= MOST_FOR_KERNELS && memoryOfKernels().kernels) {
    const arrays = workspace();
    arrays.rows.set(rows);
    addNumbers(arrays.rows, arrays.sum.fill(0, 0, n), n, nRows);
    for (let i = 0; i < n; i++) out[i] = arrays.sum[i] / nRows;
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
