/** The Gaussian kernel between samples, and the linear algebra that its feature maps share. */
import { CholeskyDecomposition, Matrix } from 'ml-matrix';
import type { Dataset } from '../../../api/oracles.ts';
import type { RandomStream } from '../../../api/random.ts';
import { featureMatrix, rowViews, subsetOf } from '../../../training/index.ts';

/** Returns a row of new features for each sample. */
export type FeatureMap = (samples: Dataset) => Float64Array;

/** Up to `count` samples, drawn without replacement. */
export function drawSamples(data: Dataset, count: number, random: RandomStream): Dataset {
  const rows = Array.from({ length: data.nSamples }, (_, i) => i);
  for (let i = 0; i < Math.min(count, rows.length); i++) {
    const other = i + random.integer(rows.length - i);
    [rows[i], rows[other]] = [rows[other], rows[i]];
  }
  return subsetOf(data, rows.slice(0, count));
}

/** The dot product of each sample with a vector. Sparse samples stay sparse. */
export function project(samples: Dataset, vector: Float64Array): Float64Array {
  const { allRows, multiply } = featureMatrix(samples);
  const products = new Float64Array(samples.nSamples);
  if (products.length > 0) multiply(allRows, products.length, vector, 0, products);
  return products;
}

/** `exp(-gamma |a - b|^2)`, with a row for each sample a and a column for each center b. */
export function kernelMatrix(samples: Dataset, centers: Dataset, gamma: number): Float64Array {
  const kernel = new Float64Array(samples.nSamples * centers.nSamples);
  for (const [j, center] of rowViews(centers.nFeatures)(centers.features).entries()) {
    const distances = squaredDistances(samples, center);
    for (let i = 0; i < distances.length; i++) kernel[i * centers.nSamples + j] = Math.exp(-gamma * distances[i]);
  }
  return kernel;
}

function squaredDistances(samples: Dataset, center: Float64Array): Float64Array {
  const { nSamples, nFeatures: d, sparse } = samples;
  const distances = new Float64Array(nSamples);
  if (sparse) {
    const { starts, columns, values } = sparse;
    const squaredNorm = center.reduce((sum, value) => sum + value * value, 0);
    return distances.map((_, i) => {
      let inside = 0;
      let covered = 0;
      for (let k = starts[i]; k < starts[i + 1]; k++) {
        inside += (values[k] - center[columns[k]]) ** 2;
        covered += center[columns[k]] * center[columns[k]];
      }
      return inside + (squaredNorm - covered);
    });
  }
  const { features } = samples;
  return distances.map((_, i) => {
    let sum = 0;
    for (let j = 0; j < d; j++) sum += (features[i * d + j] - center[j]) ** 2;
    return sum;
  });
}

/** Returns a function that replaces z by `L^-1 z`, where `L L^T` is the kernel matrix of the centers plus `ridge I`. */
export function createWhitening(centers: Dataset, gamma: number, ridge: number): (z: Float64Array) => void {
  const n = centers.nSamples;
  const kernel = kernelMatrix(centers, centers, gamma);
  for (let i = 0; i < n; i++) kernel[i * n + i] += ridge;
  const { lowerTriangularMatrix } = new CholeskyDecomposition(Matrix.from1DArray(n, n, kernel));
  const lower = Float64Array.from(lowerTriangularMatrix.to1DArray());
  return (z) => {
    for (let i = 0; i < n; i++) {
      let rest = z[i];
      for (let j = 0; j < i; j++) rest -= lower[i * n + j] * z[j];
      z[i] = rest / lower[i * n + i];
    }
  };
}
