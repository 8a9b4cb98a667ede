/** The Gaussian kernel between samples, and the linear algebra that its feature maps share. */
import { CholeskyDecomposition, Matrix } from 'ml-matrix';
import type { Dataset } from '../../../api/oracles.ts';
import type { RandomStream } from '../../../api/random.ts';
import { addProduct, copyNumbers, createWorkspace, mapNumbers, transpose } from '../../../base/index.ts';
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
    for (let i = 0; i < distances.length; i++) kernel[i * centers.nSamples + j] = -gamma * distances[i];
  }
  mapNumbers('exp', kernel, kernel, 0, kernel.length);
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

/** Vectors that are whitened together. */
const BLOCK = 32;

/** Returns a function that replaces each row z by `L^-1 z`, where `L L^T` is the kernel matrix of the centers plus `ridge I`. */
export function createWhitening(centers: Dataset, gamma: number, ridge: number): (rows: Float64Array) => void {
  const n = centers.nSamples;
  const kernel = kernelMatrix(centers, centers, gamma);
  for (let i = 0; i < n; i++) kernel[i * n + i] += ridge;
  // The distance of two sparse samples can depend on their order in the last bit.
  for (let i = 0; i < n; i++) for (let j = 0; j < i; j++) kernel[j * n + i] = kernel[i * n + j];
  const { lowerTriangularMatrix } = new CholeskyDecomposition(Matrix.from1DArray(n, n, kernel));
  const negated = Float64Array.from(lowerTriangularMatrix.neg().to1DArray());
  const workspace = createWorkspace({ factors: n, block: BLOCK * n, columns: n * BLOCK });
  return (rows) => {
    const { factors, block, columns } = workspace();
    for (let from = 0; from < rows.length; from += BLOCK * n) {
      const count = Math.min(BLOCK, (rows.length - from) / n);
      const solved = { of: columns, row: count };
      copyNumbers(rows, from, block, 0, count * n);
      transpose({ of: block, row: n }, solved, count, n);
      for (let i = 0; i < n; i++) {
        copyNumbers(negated, i * n, factors, 0, i);
        addProduct({ of: columns, from: i * count, row: count }, { of: factors, row: n }, solved, 1, i, count);
        const diagonal = -negated[i * n + i];
        for (let k = i * count; k < (i + 1) * count; k++) columns[k] /= diagonal;
      }
      transpose(solved, { of: block, row: n }, n, count);
      copyNumbers(block, 0, rows, from, count * n);
    }
  };
}
