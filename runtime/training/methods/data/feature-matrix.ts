/**
 * Matrix-vector products with selected samples of a data set, dense or sparse. Each sum has the order of a plain loop,
 * so both forms give the same result for finite numbers.
 */
import type { Dataset, SparseRows } from '../../../api/oracles.ts';
import { sparseRowsOf } from './sparse-dataset.ts';

/** The products use the first `count` indices of `rows`. */
export interface FeatureMatrix {
  /** The indices of all samples. */
  readonly allRows: Int32Array;
  /** `out[k] = bias + dot(sample rows[k], x)` */
  multiply(rows: Int32Array, count: number, x: Float64Array, bias: number, out: Float64Array): void;
  /** `out += factors[k] * sample rows[k]` for each k. */
  addRows(rows: Int32Array, count: number, factors: Float64Array, out: Float64Array): void;
}

const matrices = new WeakMap<Dataset, FeatureMatrix>();

export function featureMatrix(data: Dataset): FeatureMatrix {
  const known = matrices.get(data);
  if (known) return known;
  const allRows = new Int32Array(data.nSamples).map((_, i) => i);
  const sparse = sparseRowsOf(data);
  const matrix: FeatureMatrix = sparse
    ? { allRows, multiply: multiplySparse.bind(null, sparse), addRows: addSparseRows.bind(null, sparse) }
    : { allRows, multiply: multiplyDense.bind(null, data), addRows: addDenseRows.bind(null, data) };
  matrices.set(data, matrix);
  return matrix;
}

function multiplySparse(
  { starts, columns, values }: SparseRows,
  rows: Int32Array,
  count: number,
  x: Float64Array,
  bias: number,
  out: Float64Array,
): void {
  for (let k = 0; k < count; k++) {
    let sum = bias;
    for (let at = starts[rows[k]], end = starts[rows[k] + 1]; at < end; at++) sum += values[at] * x[columns[at]];
    out[k] = sum;
  }
}

function addSparseRows(
  { starts, columns, values }: SparseRows,
  rows: Int32Array,
  count: number,
  factors: Float64Array,
  out: Float64Array,
): void {
  for (let k = 0; k < count; k++) {
    const factor = factors[k];
    for (let at = starts[rows[k]], end = starts[rows[k] + 1]; at < end; at++) out[columns[at]] += factor * values[at];
  }
}

function multiplyDense(
  { features, nFeatures }: Dataset,
  rows: Int32Array,
  count: number,
  x: Float64Array,
  bias: number,
  out: Float64Array,
): void {
  for (let k = 0; k < count; k++) {
    let sum = bias;
    for (let j = 0, at = rows[k] * nFeatures; j < nFeatures; j++) sum += features[at + j] * x[j];
    out[k] = sum;
  }
}

function addDenseRows(
  { features, nFeatures }: Dataset,
  rows: Int32Array,
  count: number,
  factors: Float64Array,
  out: Float64Array,
): void {
  for (let k = 0; k < count; k++) {
    const factor = factors[k];
    for (let j = 0, at = rows[k] * nFeatures; j < nFeatures; j++) out[j] += factor * features[at + j];
  }
}
