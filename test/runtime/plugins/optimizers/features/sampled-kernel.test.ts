/** Compares kernels of drawn features with the features themselves. */

import assert from 'node:assert/strict';
import { Matrix } from 'ml-matrix';
import { createStream } from '../../../../../runtime/base/random/random-stream.ts';
import { kernelError } from '../../../../../runtime/plugins/optimizers/features/kernel-error.ts';
import { covarianceOf, normalized } from '../../../../../runtime/plugins/optimizers/features/leverage.ts';
import { drawFrequencies, sampledSpectrum } from '../../../../../runtime/plugins/optimizers/features/sampled-kernel.ts';
import { kernelOf, spectrumOf } from '../../../../../runtime/plugins/problems/shared/grid-kernel.ts';
import { symmetricEigenvalues } from '../../../../../runtime/training/methods/gossip/mixing.ts';

const grid = { side: 6, dims: 2 };
const N = 36;
const spectrum = spectrumOf('laplace', 0.4, grid);
const uneven = normalized(Float64Array.from({ length: N }, (_, v) => 1 + (v % 7)));

describe('a sampled kernel', () => {
  it('is the kernel of its features', () => {
    const drawn = drawFrequencies(uneven, 9, createStream(1, 0, 'test'));
    const kernel = kernelOf(sampledSpectrum(drawn, spectrum, uneven, grid), grid);
    for (let x = 0; x < N; x++) {
      let sum = 0;
      for (const v of drawn) {
        const phase = (2 * Math.PI * (Math.floor(v / 6) * Math.floor(x / 6) + (v % 6) * (x % 6))) / 6;
        sum += ((spectrum[v] / (N * uneven[v])) * Math.cos(phase)) / 9;
      }
      assert(Math.abs(kernel[x] - sum) < 1e-12);
    }
  });

  it('has the exact kernel as its mean for any distribution of the features', () => {
    // Uses every frequency in proportion to its probability, which gives the mean without randomness.
    const mean = new Float64Array(N);
    for (let v = 0; v < N; v++) {
      const one = sampledSpectrum(Int32Array.of(v), spectrum, uneven, grid);
      for (let k = 0; k < N; k++) mean[k] += uneven[v] * one[k];
    }
    for (let v = 0; v < N; v++) assert(Math.abs(mean[v] - spectrum[v]) < 1e-12);
  });

  it('draws frequencies with the given probabilities', () => {
    const n = 70_000;
    const counts = new Float64Array(N);
    for (const v of drawFrequencies(uneven, n, createStream(1, 0, 'test'))) counts[v]++;
    for (let v = 0; v < N; v++) {
      assert(Math.abs(counts[v] / n - uneven[v]) < 5 * Math.sqrt(uneven[v] / n));
    }
  });
});

describe('the error of a sampled kernel', () => {
  it('is the largest absolute eigenvalue of the scaled difference', () => {
    const small = { ...grid, spectrum, density: uneven, curvature: 1 };
    const covariance = covarianceOf(small);
    const sampled = sampledSpectrum(drawFrequencies(uneven, 20, createStream(1, 0, 'test')), spectrum, uneven, grid);
    const other = covarianceOf({ ...small, spectrum: sampled });
    const back = ({ eigenvalues, eigenvectors }: typeof covariance, change: (value: number) => number) => {
      const U = Matrix.from1DArray(N, N, Array.from(eigenvectors));
      return U.mmul(Matrix.diag(Array.from(eigenvalues, change))).mmul(U.transpose());
    };
    const same = (value: number) => value;
    const scale = back(covariance, (value) => 1 / Math.sqrt(value + 0.01));
    const values = symmetricEigenvalues(scale.mmul(Matrix.sub(back(covariance, same), back(other, same))).mmul(scale));
    const expected = Math.max(Math.abs(values[0]), Math.abs(values[N - 1]));
    assert.equal(kernelError(covariance, 0.01, spectrum), 0);
    assert(Math.abs(kernelError(covariance, 0.01, sampled) / expected - 1) < 1e-9);
  });
});
