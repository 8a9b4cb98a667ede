/** The weighted median of each coordinate: the value with the smallest weighted sum of absolute differences. */

import { requireDevice } from '../../../api/device/device.ts';
import { rowsOf } from '../../../api/device/formulas.ts';
import { isOnDevice } from '../../../api/device/vectors.ts';

/** Sums of weights that differ by less than this fraction of the total are equal, so that rounding breaks no tie. */
export const TIE_TOLERANCE = 1e-12;

/** `weights` have the mean 1. If exactly half of the weight is on each side of a gap, the result is its middle. */
export function weightedMedians(rows: Float64Array, weights: Float64Array, out: Float64Array): void {
  if (isOnDevice(out)) {
    requireDevice().enqueue('weighted_median', out, rowsOf(rows, out.length), weights);
    return;
  }
  const half = weights.length / 2;
  const tolerance = TIE_TOLERANCE * weights.length;
  const order = [...weights.keys()];
  const column = new Float64Array(weights.length);
  // NaN counts as the largest value, as in the unweighted median.
  const ascending = (a: number, b: number): number =>
    column[a] - column[b] || Number(Number.isNaN(column[a])) - Number(Number.isNaN(column[b]));
  for (let i = 0; i < out.length; i++) {
    for (let row = 0; row < column.length; row++) column[row] = rows[row * out.length + i];
    order.sort(ascending);
    let rank = 0;
    let cumulative = weights[order[0]];
    while (cumulative < half - tolerance) cumulative += weights[order[++rank]];
    const value = column[order[rank]];
    out[i] = cumulative <= half + tolerance ? (value + column[order[rank + 1]]) / 2 : value;
  }
}
