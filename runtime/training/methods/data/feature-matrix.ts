/** The features of a data set as a linear operator, which skips zeros where that is faster. */
import type { Dataset } from '../../../api/oracles.ts';
import { createRowProducts, type RowProducts } from '../../../base/vector/row-products.ts';
import { sparseRowsOf } from './sparse-dataset.ts';

export interface FeatureMatrix extends RowProducts {
  /** The indices of all samples. */
  readonly allRows: Int32Array;
}

const matrices = new WeakMap<Dataset, FeatureMatrix>();

export function featureMatrix(data: Dataset): FeatureMatrix {
  const known = matrices.get(data);
  if (known) return known;
  let products: RowProducts | undefined;
  // Looking for zeros takes a pass over the data, which callers of `allRows` do not need.
  function prepared(): RowProducts {
    products ??= createRowProducts(sparseRowsOf(data) ?? data.features, data.nSamples, data.nFeatures);
    return products;
  }
  const matrix: FeatureMatrix = {
    multiply: (rows, count, x, bias, out) => prepared().multiply(rows, count, x, bias, out),
    addRows: (rows, count, factors, out) => prepared().addRows(rows, count, factors, out),
    allRows: new Int32Array(data.nSamples).map((_, i) => i),
  };
  matrices.set(data, matrix);
  return matrix;
}
