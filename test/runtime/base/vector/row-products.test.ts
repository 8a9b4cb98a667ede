import assert from 'node:assert/strict';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { kernelRowProducts, plainRowProducts, type RowProducts } from '../../../../runtime/base/vector/row-products.ts';
import { sparseRowsOf } from '../../../../runtime/training/methods/data/sparse-dataset.ts';

describe('products with selected rows', () => {
  it('have the same bits for dense and sparse matrices, with and without kernels', () => {
    const random = createStream(1, 0, 'rows');
    const normals = (length: number): Float64Array => new Float64Array(length).map(() => random.normal());
    for (const width of [1, 2, 23, 40]) {
      const features = normals(60 * width).map((value) => (Math.abs(value) > 1.4 ? value : 0));
      const sparse = sparseRowsOf({ nSamples: 60, nFeatures: width, nClasses: null, features, labels: normals(60) })!;
      const rows = new Int32Array(60).map(() => random.integer(60));
      const x = normals(width + 1);
      const resultsOf = (products: RowProducts): Float64Array[] =>
        [1, 6, 59, 60].flatMap((count) => {
          const scores = new Float64Array(60);
          const sum = x.slice();
          products.multiply(rows, count, x, 0.5, scores);
          products.addRows(rows, count, scores, sum);
          return [scores, sum];
        });
      for (const other of [
        plainRowProducts(sparse, width),
        kernelRowProducts(sparse, 60, width)!,
        kernelRowProducts(features, 60, width)!,
      ]) {
        assert.deepEqual(resultsOf(other), resultsOf(plainRowProducts(features, width)));
      }
    }
  });
});
