/** The baseline of an energy-based model: the normal density with the mean and covariance of the target. */
import type { Shares } from '../../../training/index.ts';
import { likelihoodOf } from '../shared/likelihood.ts';

/** The Kullback-Leibler divergence from the target to that density, in nats, with both normalized on the grid. */
export function normalDivergenceOf({ points, shares }: Shares): number {
  const meanOf = (valueAt: (point: Float64Array) => number): number =>
    points.reduce((sum, point, i) => sum + shares[i] * valueAt(point), 0);
  const mean = [meanOf(([u]) => u), meanOf(([, v]) => v)];
  const covariance = (a: number, b: number): number => meanOf((point) => (point[a] - mean[a]) * (point[b] - mean[b]));
  const uu = covariance(0, 0);
  const uv = covariance(0, 1);
  const vv = covariance(1, 1);
  function value(_weights: Float64Array, i: number): number {
    const u = points[i][0] - mean[0];
    const v = points[i][1] - mean[1];
    return (vv * u * u - 2 * uv * u * v + uu * v * v) / (2 * (uu * vv - uv * uv));
  }
  return likelihoodOf({ value, addSlope: () => undefined }, { shares }).divergence(new Float64Array(0));
}
