/** Whitening by the Cholesky factor of a kernel matrix. */
import assert from 'node:assert/strict';
import {
  createWhitening,
  kernelMatrix,
} from '../../../../../runtime/plugins/datasets/kernel-features/gaussian-kernel.ts';

describe('whitened kernel rows', () => {
  it('have the norm 1 at sparse centers, whose distances are not exactly symmetric', () => {
    const nSamples = 41;
    const nFeatures = 20;
    const starts = new Int32Array(nSamples + 1).map((_, i) => 4 * i);
    const values = new Float64Array(4 * nSamples).map((_, k) => Math.sin(k));
    const columns = new Int32Array(4 * nSamples).map((_, k) => 5 * (k % 4) + ((k * k) % 5));
    const features = new Float64Array(nSamples * nFeatures);
    for (const [k, value] of values.entries()) features[(k >> 2) * nFeatures + columns[k]] = value;
    const labels = new Float64Array(nSamples);
    const centers = { nSamples, nFeatures, nClasses: null, features, labels, sparse: { starts, columns, values } };
    const rows = kernelMatrix(centers, centers, 1);
    assert(rows.some((value, k) => value !== rows[(k % nSamples) * nSamples + Math.floor(k / nSamples)]));
    createWhitening(centers, 1, 1e-10)(rows);
    for (let from = 0; from < rows.length; from += nSamples) {
      assert(Math.abs(Math.hypot(...rows.subarray(from, from + nSamples)) - 1) < 1e-8);
    }
  });
});
