/** Data sets that store only their nonzero features. */
import type { Dataset, SparseRows } from '../../../api/oracles.ts';
import { EvaluationError } from '../../../base/expr/evaluate.ts';

/** Entries of a dense matrix: 2 GB. */
const MAX_DENSE = 2 ** 28;
/** With a larger fraction of nonzero features, dense loops are as fast. */
const MAX_DENSITY = 0.3;
/** Limits the sparse copy of a dense data set to 96 MB. */
const MAX_COPIED = 8_000_000;

export function sparseDataset(fields: Omit<Dataset, 'features' | 'sparse'>, sparse: SparseRows): Dataset {
  let dense: Float64Array | undefined;
  const data = {
    ...fields,
    get features() {
      dense ??= toDense(sparse, fields.nFeatures);
      return dense;
    },
  };
  return Object.defineProperty(data, 'sparse', { value: sparse });
}

function toDense({ starts, columns, values }: SparseRows, width: number): Float64Array {
  const nRows = starts.length - 1;
  if (nRows * width > MAX_DENSE) {
    const size = `${nRows.toLocaleString('en')} x ${width.toLocaleString('en')}`;
    throw new EvaluationError(
      `${size} features exceed 2 GB as a dense matrix; the built-in linear problems keep them sparse`,
    );
  }
  const dense = new Float64Array(nRows * width);
  for (let i = 0; i < nRows; i++) {
    for (let at = starts[i]; at < starts[i + 1]; at++) dense[i * width + columns[at]] = values[at];
  }
  return dense;
}

/** A copy of the rows with these indices. */
export function selectRows(all: SparseRows, rows: ArrayLike<number>): SparseRows {
  const starts = new Int32Array(rows.length + 1);
  for (let k = 0; k < rows.length; k++) starts[k + 1] = starts[k] + all.starts[rows[k] + 1] - all.starts[rows[k]];
  const columns = new Int32Array(starts[rows.length]);
  const values = new Float64Array(columns.length);
  for (let k = 0; k < rows.length; k++) {
    for (let from = all.starts[rows[k]], to = starts[k]; to < starts[k + 1]; from++, to++) {
      columns[to] = all.columns[from];
      values[to] = all.values[from];
    }
  }
  return { starts, columns, values };
}

/** The sparse form of a data set, if it has one or if most of its features are 0. */
export function sparseRowsOf(data: Dataset): SparseRows | undefined {
  if (data.sparse) return data.sparse;
  const { nSamples, nFeatures, features } = data;
  const limit = Math.min(MAX_COPIED, MAX_DENSITY * nSamples * nFeatures);
  let count = 0;
  for (let at = 0; at < nSamples * nFeatures; at++) if (features[at] !== 0 && ++count > limit) return undefined;
  const starts = new Int32Array(nSamples + 1);
  const columns = new Int32Array(count);
  const values = new Float64Array(count);
  for (let i = 0, to = 0; i < nSamples; i++) {
    for (let j = 0; j < nFeatures; j++) {
      if (features[i * nFeatures + j] === 0) continue;
      columns[to] = j;
      values[to++] = features[i * nFeatures + j];
    }
    starts[i + 1] = to;
  }
  return { starts, columns, values };
}
