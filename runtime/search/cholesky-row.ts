/** Extends the Cholesky factor of a correlation matrix by one row. */
import type { Kernels } from '../base/vector/load-kernels.ts';

export interface Factor {
  /** The lower triangle L with L L' = the correlations, in columns as long as `row`. Its diagonal is inverted. */
  readonly lower: Float64Array;
  /** The solution of L x = scores. */
  readonly solved: Float64Array;
  /** Input, overwritten: the correlations of the new sample with the earlier samples. */
  readonly row: Float64Array;
  /** Output: the share of its variance that the earlier samples leave unexplained, and the score that they predict. */
  readonly sums: Float64Array;
}

/** Returns a function that writes a row of L, without its diagonal entry. `simd` must use the memory of `factor`. */
export function createRowWriter(factor: Factor, simd: Kernels | undefined): (index: number) => void {
  if (!simd) return (index) => writeRow(factor, index);
  const [lower, solved, row, sums] = [factor.lower, factor.solved, factor.row, factor.sums].map((a) => a.byteOffset);
  const { choleskyRow } = simd;
  const stride = factor.row.byteLength;
  return (index) => choleskyRow(lower, stride, solved, row, index, sums);
}

function writeRow({ lower, solved, row, sums }: Factor, index: number): void {
  let [rest, mean, squares] = [1, 0, 0];
  for (let i = 0, column = 0; i < index; i++, column += row.length) {
    const entry = row[i] * lower[column + i];
    lower[column + index] = entry;
    for (let k = i + 1; k < index; k++) row[k] -= lower[column + k] * entry;
    mean += entry * solved[i];
    squares += entry * entry;
    // The SIMD loop subtracts the squares in pairs, and both must round alike.
    if ((index - i) % 2 === 0) continue;
    rest -= squares;
    squares = 0;
  }
  sums[0] = rest;
  sums[1] = mean;
}
