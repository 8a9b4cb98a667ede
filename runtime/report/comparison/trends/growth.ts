/** Tests whether a sweep is proportional to a power of its axis, or changes at a steady rate. Nothing is fitted. */
import { extent } from '../../../base/numbers/extent.ts';
import { areNear, countWithin, endOf, mapSteps, type Sweep } from './sweep.ts';
import type { Shape } from './trend.ts';

const EXPONENTS: readonly number[] = [1, -1, 2, -2, 0.5, -0.5];

/** Over a smaller factor of the axis, powers and logarithms look like straight lines. */
const MIN_SPAN = 4;

/** Steady rates differ by at most this fraction. */
const RATE_TOLERANCE = 0.05;

/** The longest end of the sweep over which the value, divided by a power of the axis, stays nearly the same. */
export function proportionalGrowth(sweep: Sweep, minPoints: number): Shape | undefined {
  const descending = sweep.filter(({ x }) => x > 0).reverse();
  for (const exponent of EXPONENTS) {
    const ratios = descending.map(({ x, value }) => value / x ** exponent);
    const nPoints = countWithin(ratios, (low, high) => low > 0 && areNear(low, high));
    const proportionalFrom = descending[nPoints - 1];
    if (nPoints >= minPoints && endOf(sweep).x >= MIN_SPAN * proportionalFrom.x)
      return { shape: 'proportional', exponent, proportionalFrom };
  }
  return undefined;
}

/** Each unit of the axis, or each doubling, adds the same amount. */
export function steadyGrowth(sweep: Sweep): Shape | undefined {
  if (areSteady(mapSteps(sweep, (a, b) => (b.value - a.value) / (b.x - a.x)))) return { shape: 'linear' };
  if (sweep[0].x <= 0 || endOf(sweep).x < MIN_SPAN * sweep[0].x) return undefined;
  const perDoubling = mapSteps(sweep, (a, b) => (b.value - a.value) / Math.log2(b.x / a.x));
  return areSteady(perDoubling) ? { shape: 'logarithmic' } : undefined;
}

export const isEvenlySpaced = (sweep: Sweep): boolean => areSteady(mapSteps(sweep, (a, b) => b.x - a.x));

function areSteady(rates: readonly number[]): boolean {
  const [low, high] = extent(rates);
  return areNear(low, high, RATE_TOLERANCE);
}
