/** Smoothness constants for step sizes: of a data matrix, and of any loss whose curvature is largest at 0. */
import { EigenvalueDecomposition, Matrix } from 'ml-matrix';
import type { Dataset } from '../../api/oracles.ts';
import type { SelectedSamples } from '../../api/problem.ts';
import { featureMatrix } from '../methods/data/feature-matrix.ts';
import { difference, holdsOnLines, probeAt } from './line-probes.ts';
import { addScaled, dot, norm, type Objective, randomDirection, scale } from './objective.ts';

const MAX_LANCZOS_STEPS = 150;
const CHECK_EVERY = 10;
/** Relative residual of an eigenvector. The error of an isolated eigenvalue is about its square. */
const RESIDUAL = 1e-7;
/** Of central differences, for a curvature of at most 1. */
const DIFFERENCE_STEP = 1e-5;
/** Relative excess of a secant over the curvature at 0 that counts as numerical error. */
const TOLERANCE = 1e-3;
/** Sample indices in the cache of one data set, as a multiple of its size. */
const MAX_CACHED_PASSES = 8;

interface Eigenpair {
  readonly value: number;
  readonly vector: Float64Array;
}

/** The eigenvalue of a symmetric operator with the largest magnitude, without its sign, by the Lanczos method. */
function largestEigenpair(multiply: (vector: Float64Array) => Float64Array, dimension: number): Eigenpair {
  const maxSteps = Math.min(dimension, MAX_LANCZOS_STEPS);
  const tridiagonal = new Matrix(maxSteps, maxSteps);
  const basis = [randomDirection(dimension, 0)];
  for (let k = 0; ; k++) {
    const next = multiply(basis[k]);
    const before = norm(next);
    if (!Number.isFinite(before)) return { value: Number.NaN, vector: basis[0] };
    tridiagonal.set(k, k, dot(next, basis[k]));
    // Twice, because one pass loses orthogonality when most of the vector cancels.
    for (const vector of [...basis, ...basis]) addScaled(next, -dot(next, vector), vector);
    const length = norm(next);
    const isLast = k + 1 === maxSteps || length <= RESIDUAL * before;
    if (isLast || (k + 1) % CHECK_EVERY === 0) {
      const small = new EigenvalueDecomposition(tridiagonal.subMatrix(0, k, 0, k), { assumeSymmetric: true });
      const magnitudes = small.realEigenvalues.map(Math.abs);
      const value = Math.max(...magnitudes);
      const weights = small.eigenvectorMatrix.getColumn(magnitudes.indexOf(value));
      if (isLast || length * Math.abs(weights[k]) <= RESIDUAL * value) {
        const vector = basis.reduce((sum, one, i) => addScaled(sum, weights[i], one), new Float64Array(dimension));
        return { value, vector };
      }
    }
    tridiagonal.set(k, k + 1, length).set(k + 1, k, length);
    basis.push(scale(next, 1 / length));
  }
}

const ofDatasets = new WeakMap<
  Dataset,
  { readonly rows: Int32Array; readonly bias: boolean; readonly value: number }[]
>();

/** The largest eigenvalue of `A^T A / n` for the n rows of A. With `bias`, A has a further column of ones. */
export function dataSmoothness({ data, rows }: SelectedSamples, { bias = false } = {}): number {
  const cached = ofDatasets.get(data) ?? [];
  const known = cached.find(
    (one) => one.bias === bias && one.rows.length === rows.length && one.rows.every((row, k) => row === rows[k]),
  );
  if (known) return known.value;
  const { nFeatures, nSamples } = data;
  const matrix = featureMatrix(data);
  const scores = new Float64Array(rows.length);
  const { value } = largestEigenpair((vector) => {
    const product = new Float64Array(vector.length);
    matrix.multiply(rows, rows.length, vector, bias ? vector[nFeatures] : 0, scores);
    matrix.addRows(rows, rows.length, scores, product);
    if (bias) product[nFeatures] = scores.reduce((sum, score) => sum + score, 0);
    return scale(product, 1 / rows.length);
  }, nFeatures + Number(bias));
  const isFull = cached.reduce((sum, one) => sum + one.rows.length, 0) > MAX_CACHED_PASSES * nSamples;
  ofDatasets.set(data, [...(isFull ? [] : cached), { rows, bias, value }]);
  return value;
}

/**
 * The spectral norm of the Hessian at 0, where logistic and quadratic losses and the usual regularizers have their
 * largest curvature. `undefined` if the gradient jumps there, or changes faster on one of the probed lines.
 */
export function lossSmoothness(objective: Objective, dimension: number): number | undefined {
  const gradientAt = (direction: Float64Array, distance: number): Float64Array =>
    probeAt(objective, scale(direction.slice(), distance)).gradient;
  const hessianTimes = (direction: Float64Array, step: number): Float64Array =>
    scale(difference(gradientAt(direction, step), gradientAt(direction, -step)), 1 / (2 * step));
  const rough = norm(hessianTimes(randomDirection(dimension, 0), DIFFERENCE_STEP));
  const step = DIFFERENCE_STEP / Math.sqrt(Math.max(1, rough));
  const { value, vector } = largestEigenpair((direction) => hessianTimes(direction, step), dimension);
  if (!(Math.abs(norm(hessianTimes(vector, 2 * step)) - value) <= TOLERANCE * value)) return undefined;
  const isBound = holdsOnLines(
    objective,
    new Float64Array(dimension),
    [vector, randomDirection(dimension, 1), randomDirection(dimension, 2)],
    (from, to) =>
      norm(difference(to.gradient, from.gradient)) <= (1 + TOLERANCE) * value * norm(difference(to.x, from.x)),
  );
  return isBound ? value : undefined;
}
