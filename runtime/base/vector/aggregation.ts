/**
 * Reductions of a matrix with one row per worker, with vector instructions and the bits of plain loops. Each function
 * returns `false` if the caller has to use a plain loop.
 */
import { copyColumns, partOf, SCRATCH_LENGTH, scratchMemory, scratchPointer } from './scratch.ts';

/** The scratch memory has three parts: a strip of columns, the results, and a third array. */
const PART = 8 * Math.floor(SCRATCH_LENGTH / 24);
const RESULTS = PART;
const EXTRA = 2 * PART;
/** With more rows, a strip is too narrow for fast copies, and the distances exceed a part. */
const MAX_STRIP_ROWS = 120;
/** Eight columns of this length fit into the panel of the kernels. */
export const MAX_SORTED_ROWS = 256;
/** With fewer numbers, the calls take longer than a plain loop. */
const MIN_SIZE = 256;
/** No sum of numbers overflows if their magnitudes total less than this. */
const MAX_TOTAL = Number.MAX_VALUE / 4;

export function tryColumnMeans(rows: Float64Array, nRows: number, out: Float64Array): boolean {
  const n = out.length;
  const scratch = nRows * n >= MIN_SIZE && (nRows <= MAX_STRIP_ROWS || nRows * n <= PART) && scratchMemory();
  if (!scratch) return false;
  const maxWidth = Math.floor(PART / nRows);
  for (let from = 0; from < n; from += maxWidth) {
    const width = Math.min(maxWidth, n - from);
    copyColumns(scratch, rows, nRows, n, from, width);
    scratch.kernels.columnMeans(scratchPointer(0), nRows, width, scratchPointer(RESULTS));
    out.set(partOf(scratch.numbers, RESULTS, width), from);
  }
  return true;
}

/** `network` has the index pairs of a selection network for the ranks from `trim` to `nRows - trim - 1`. */
export function tryTrimmedMeans(
  rows: Float64Array,
  nRows: number,
  network: Int32Array,
  trim: number,
  out: Float64Array,
): boolean {
  const n = out.length;
  const scratch = nRows <= MAX_SORTED_ROWS && scratchMemory();
  if (!scratch) return false;
  const { kernels, numbers, integers } = scratch;
  const maxWidth = Math.floor(PART / nRows);
  const strip = scratchPointer(0);
  integers.set(network, 2 * EXTRA);
  for (let from = 0; from < n; from += maxWidth) {
    const width = Math.min(maxWidth, n - from);
    copyColumns(scratch, rows, nRows, n, from, width);
    // The comparisons do not order NaN.
    if (!(kernels.sumOfMagnitudes(strip, nRows * width) < MAX_TOTAL)) return false;
    kernels.trimmedColumnMeans(
      strip,
      nRows,
      width,
      scratchPointer(EXTRA),
      network.length / 2,
      trim,
      scratchPointer(RESULTS),
    );
    out.set(partOf(numbers, RESULTS, width), from);
  }
  return true;
}

/** Writes all of `squared` (nRows x nRows) except for its diagonal. */
export function trySquaredDistances(rows: Float64Array, nRows: number, squared: Float64Array): boolean {
  const scratch = rows.length >= MIN_SIZE && nRows <= MAX_STRIP_ROWS && scratchMemory();
  if (!scratch) return false;
  const { kernels, numbers } = scratch;
  const n = rows.length / nRows;
  const stride = 8 * Math.ceil(nRows / 8);
  const maxWidth = Math.floor(PART / stride);
  numbers.fill(0, RESULTS, RESULTS + nRows * stride);
  for (let from = 0; from < n; from += maxWidth) {
    const width = Math.min(maxWidth, n - from);
    copyColumns(scratch, rows, nRows, n, from, width);
    kernels.turn64(scratchPointer(0), width, scratchPointer(EXTRA), stride, nRows, width);
    kernels.addSquaredDistances(scratchPointer(EXTRA), nRows, width, stride, scratchPointer(RESULTS));
  }
  for (let a = 0; a < nRows; a++) {
    for (let b = 0; b < a; b++) {
      squared[a * nRows + b] = numbers[RESULTS + a * stride + b];
      squared[b * nRows + a] = squared[a * nRows + b];
    }
  }
  return true;
}
