/**
 * The point with the smallest sum of distances to given points, by Weiszfeld's iteration with the step of Vardi and
 * Zhang for iterates at one of the points. It starts at the median of each coordinate, so that outliers do not affect
 * the number of iterations.
 *
 * The stopping criterion is a proof. Let r be the length of the sum of unit vectors towards the points, and eta the
 * number of points at the iterate. The objective f is convex with a smallest slope of max(0, r - eta), and the solution
 * is at most 2 f / n away. Therefore 2 max(0, r - eta) / n <= e / (1 + e) proves f <= (1 + e) f*. Close to one of the
 * points, the iteration converges slowly. If one point outweighs all others, it is therefore tested once whether this
 * point is the solution, or whether the step from there gives a smaller sum.
 *
 * Y. Vardi, C.-H. Zhang, The multivariate L1-median and associated data depth, PNAS 97(4), 2000.
 */

import { createColumnMedians } from '../../../training/index.ts';
import { medianFlops } from '../shared/flops.ts';
import { weightedMedians } from '../shared/weighted-medians.ts';

/**
 * Writes the median of `rows` (nRows x the length of `out`) to `out`. Returns whether the requested accuracy is proved.
 * `weights` have the mean 1; a point then counts that many times.
 */
export interface GeometricMedian {
  (rows: Float64Array, out: Float64Array, weights?: Float64Array): boolean;
  /** Operations of the latest call. */
  flops(): number;
}

/** `tolerance`: maximum relative excess over the smallest sum of distances. `maxIterations`: an integer from 1. */
export function createWeiszfeld(
  nRows: number,
  dimension: number,
  tolerance: number,
  maxIterations: number,
): GeometricMedian {
  /** Sum of the unit vectors from the iterate towards the points. */
  const pull = new Float64Array(dimension);
  const trial = new Float64Array(dimension);
  const medianOfColumns = createColumnMedians(nRows);
  const masses = new Float64Array(nRows);
  const wasAsked = new Uint8Array(nRows);
  const goal = (nRows * tolerance) / (2 * (1 + tolerance));
  const seen: View = { sum: 0, weight: 0, nUnder: 0, nearest: 0, nearestWeight: 0, slope: 0 };
  let flops = 0;

  function isSolution(rows: Float64Array, at: Float64Array): boolean {
    flops += measurePull(rows, masses, at, pull, seen);
    return Math.max(0, seen.slope - seen.nUnder) <= goal;
  }
  /** The step of Weiszfeld is pull / weight. Points at the iterate reduce it. */
  function stepFrom(at: Float64Array): void {
    const step = (1 - Math.min(1, seen.nUnder / seen.slope)) / seen.weight;
    for (let i = 0; i < dimension; i++) at[i] += step * pull[i];
    flops += 2 * dimension;
  }
  /**
   * Tests the point that outweighs all others, and the step from there. If one of them is better than `out`, writes it
   * to `out` and returns `true`.
   */
  function tryNearest(rows: Float64Array, out: Float64Array): boolean {
    const { nearest, sum } = seen;
    for (let i = 0; i < dimension; i++) trial[i] = rows[nearest * dimension + i];
    if (!isSolution(rows, trial)) {
      stepFrom(trial);
      flops += measurePull(rows, masses, trial, pull, seen);
      if (!(seen.sum < sum)) return false;
    }
    out.set(trial);
    return true;
  }

  function solve(rows: Float64Array, out: Float64Array, weights?: Float64Array): boolean {
    flops = medianFlops(nRows, dimension, weights !== undefined);
    if (weights) {
      masses.set(weights);
      weightedMedians(rows, weights, out);
    } else {
      masses.fill(1);
      medianOfColumns(rows, out);
    }
    wasAsked.fill(0);
    for (let k = 0; k < maxIterations; k++) {
      if (isSolution(rows, out)) return true;
      if (2 * seen.nearestWeight > seen.weight && wasAsked[seen.nearest] === 0) {
        wasAsked[seen.nearest] = 1;
        if (tryNearest(rows, out)) continue;
        flops += measurePull(rows, masses, out, pull, seen);
      }
      stepFrom(out);
    }
    return isSolution(rows, out);
  }
  return Object.assign(solve, { flops: () => flops });
}

/** Quantities of all points, relative to one position. */
interface View {
  /** Sum of the distances. */
  sum: number;
  /** Sum of 1 / distance over the points at other positions. */
  weight: number;
  /** Number of points at this position. */
  nUnder: number;
  nearest: number;
  nearestWeight: number;
  /** Length of the sum of unit vectors. */
  slope: number;
}

/** Returns the number of operations. */
function measurePull(
  rows: Float64Array,
  masses: Float64Array,
  at: Float64Array,
  pull: Float64Array,
  seen: View,
): number {
  const n = at.length;
  let nPulling = 0;
  let [sum, weight, nUnder, nearest, nearestWeight] = [0, 0, 0, 0, 0];
  pull.fill(0);
  for (let start = 0, row = 0; start < rows.length; start += n, row++) {
    let squared = 0;
    for (let i = 0; i < n; i++) {
      const difference = rows[start + i] - at[i];
      squared += difference * difference;
    }
    // A point at an infinite or undefined distance has no direction.
    if (!Number.isFinite(squared)) continue;
    if (squared === 0) {
      nUnder += masses[row];
      continue;
    }
    const distance = Math.sqrt(squared);
    const w = masses[row] / distance;
    if (w > nearestWeight) {
      nearest = row;
      nearestWeight = w;
    }
    sum += masses[row] * distance;
    weight += w;
    nPulling++;
    for (let i = 0; i < n; i++) pull[i] += w * (rows[start + i] - at[i]);
  }
  let squared = 0;
  for (let i = 0; i < n; i++) squared += pull[i] * pull[i];
  seen.sum = sum;
  seen.weight = weight;
  seen.nUnder = nUnder;
  seen.nearest = nearest;
  seen.nearestWeight = nearestWeight;
  seen.slope = Math.sqrt(squared);
  return 3 * rows.length + n * (3 * nPulling + 2);
}
