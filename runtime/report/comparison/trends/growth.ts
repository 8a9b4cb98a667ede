/**
 * Tests whether a sweep is proportional to a power of its axis, or changes at a steady rate. Nothing is fitted.
 *
 * Proportional means that the result, divided by a power of the axis, stays within 10 % while both change about
 * fourfold or more. Random results need four points, and the seeds must tell all neighbours apart.
 */
import { extent } from '../../../base/numbers/extent.ts';
import { areNear, changeOver, countWithin, endOf, mapSteps, type Sweep } from './sweep.ts';
import type { Shape } from './trend.ts';

const EXPONENTS: readonly number[] = [1, -1, 2, -2, 0.5, -0.5];

/** Over a smaller factor, powers and logarithms look like straight lines. */
const MIN_SPAN = 4;

/** Steady rates differ by at most this fraction. */
const RATE_TOLERANCE = 0.05;

/** Whether the value, divided by a power of the axis, stays nearly the same over the whole sweep. */
export function proportionalGrowth(sweep: Sweep): Shape | undefined {
  const exponent = EXPONENTS.find((one) => proportionalStart(sweep, one).length === sweep.length);
  return exponent === undefined ? undefined : { shape: 'proportional', exponent };
}

/** The same at one end. Other powers than 1 would also match the bend between a slope and a floor. */
export function proportionalEnd(sweep: Sweep, minPoints: number): Shape | undefined {
  const exponent = Math.sign(changeOver(sweep));
  const tail = proportionalStart(sweep.toReversed(), exponent);
  if (tail.length >= minPoints) return { shape: 'proportional', exponent, proportionalFrom: endOf(tail) };
  const head = proportionalStart(sweep, exponent);
  return head.length >= minPoints ? { shape: 'proportional', exponent, proportionalUpTo: endOf(head) } : undefined;
}

/** Empty if it is too short to tell. */
function proportionalStart(sweep: Sweep, exponent: number): Sweep {
  const ratios = sweep.map(({ x, value }) => (x > 0 ? value / x ** exponent : 0));
  const start = sweep.slice(
    0,
    countWithin(ratios, (low, high) => low > 0 && areNear(low, high)),
  );
  if (start.length === 0) return [];
  const [lowest, highest] = extent(start.map(({ x }) => x));
  return (highest / lowest) ** Math.min(1, Math.abs(exponent)) >= MIN_SPAN ? start : [];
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
