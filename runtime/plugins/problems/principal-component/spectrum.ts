/** The exact principal components of a data set, with which the iterates of Oja's rule are compared. */
import type { Dataset } from '../../../api/oracles.ts';
import { writeLeadingEigenvectors } from '../../../base/index.ts';
import { featureMatrix, rowViews } from '../../../training/index.ts';
import { cacheBySamples } from '../shared/cache-by-samples.ts';

/** Eigenvalues within this fraction of the largest one are equal to it. */
const TIE = 1e-9;

export interface Spectrum {
  /** Of the covariance with the divisor n, largest first. */
  readonly eigenvalues: readonly number[];
  readonly eigenvectors: readonly Float64Array[];
  /** The multiplicity of the largest eigenvalue. */
  readonly nLeading: number;
  /** The stationary squared sine divided by the effective step, for gradients of single samples. */
  readonly errorPerStep: number;
}

/** The samples minus their mean. Constant features become exactly 0. */
export const centered = cacheBySamples((data): Dataset => {
  const { nSamples, nFeatures: d, features: given } = data;
  const features = given.map((value, k) => value - given[k % d]);
  const sums = new Float64Array(d);
  for (let k = 0; k < features.length; k++) sums[k % d] += features[k];
  for (let k = 0; k < features.length; k++) features[k] -= sums[k % d] / nSamples;
  return { ...data, features };
});

/** `data` must be centered. */
export const spectrumOf = cacheBySamples((data): Spectrum => {
  const { nSamples: n, nFeatures: d } = data;
  const { allRows, multiply } = featureMatrix(data);
  const columns = new Float64Array(d * d);
  writeLeadingEigenvectors(covarianceOf(data), d, d, columns);
  const eigenvectors = Array.from({ length: d }, (_, i) => new Float64Array(d).map((_, j) => columns[j * d + i]));
  const leading = new Float64Array(n);
  const scores = new Float64Array(n);
  multiply(allRows, n, eigenvectors[0], 0, leading);
  const eigenvalues: number[] = [];
  let nLeading = 0;
  let errorPerStep = 0;
  for (const vector of eigenvectors) {
    multiply(allRows, n, vector, 0, scores);
    let variance = 0;
    let fourthMoment = 0;
    for (let k = 0; k < n; k++) {
      variance += scores[k] ** 2 / n;
      fourthMoment += (leading[k] * scores[k]) ** 2 / n;
    }
    eigenvalues.push(variance);
    const gap = eigenvalues[0] - variance;
    if (gap <= TIE * eigenvalues[0]) nLeading++;
    else errorPerStep += fourthMoment / (2 * gap);
  }
  return { eigenvalues, eigenvectors, nLeading, errorPerStep: nLeading === 1 ? errorPerStep : Number.NaN };
});

function covarianceOf(data: Dataset): Float64Array {
  const { nSamples: n, nFeatures: d, features } = data;
  const { allRows, addRows } = featureMatrix(data);
  const covariance = new Float64Array(d * d);
  const factors = new Float64Array(n);
  for (const [j, row] of rowViews(d)(covariance).entries()) {
    for (let k = 0; k < n; k++) factors[k] = features[k * d + j] / n;
    addRows(allRows, n, factors, row);
  }
  return covariance;
}
