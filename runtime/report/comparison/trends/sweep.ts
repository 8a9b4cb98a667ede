/** The entries of a ranking in the order of a numeric axis, and the tests that all shapes share. */
import type { Lead, TrendPoint } from '../../../api/comparison.ts';
import type { Standings } from '../compare.ts';
import { type Entry, isComplete } from '../ranking.ts';
import { arriveTogether, boundOf, earliestOf } from '../verdict.ts';
import type { NumericAxis } from './numeric-axes.ts';

export interface SweepPoint extends Entry, TrendPoint {}
export type Sweep = readonly SweepPoint[];

/** Values are near each other within this fraction of the larger one. */
const NEAR = 0.1;

/** A change is minor up to this share of the change over the whole sweep. */
export const MINOR_SHARE = 0.25;

/** Without the points at the ends that have a shortfall. Empty if such a point lies between others, or if a position repeats. */
export function sweepAlong(axis: NumericAxis, entries: readonly Entry[]): Sweep {
  const all = entries
    .map(({ point, score }): SweepPoint => ({ point, score, x: axis.positionOf(point), value: score.value }))
    .sort((a, b) => a.x - b.x);
  const sweep = all.slice(all.findIndex(isComplete), all.findLastIndex(isComplete) + 1);
  const isValid = (point: SweepPoint, i: number): boolean =>
    isComplete(point) && Number.isFinite(point.x) && Number.isFinite(point.value) && point.x !== sweep[i - 1]?.x;
  return sweep.every(isValid) ? sweep : [];
}

export const endOf = (sweep: Sweep): SweepPoint => sweep[sweep.length - 1];

export const changeOver = (sweep: Sweep): number => endOf(sweep).value - sweep[0].value;

/** Applies `read` to each pair of neighbours. */
export const mapSteps = <T>(sweep: Sweep, read: (from: SweepPoint, to: SweepPoint) => T): T[] =>
  sweep.slice(1).map((to, i) => read(sweep[i], to));

export const areNear = (a: number, b: number, tolerance = NEAR): boolean =>
  Math.abs(a - b) <= tolerance * Math.max(Math.abs(a), Math.abs(b));

export const isBetter = (a: SweepPoint, b: SweepPoint, { criterion }: Standings): boolean =>
  criterion.better === 'lower' ? a.value < b.value : a.value > b.value;

/** The verdict on the better point against the other one. */
export const leadBetween = (a: SweepPoint, b: SweepPoint, standings: Standings): Lead =>
  isBetter(b, a, standings) ? standings.compare(b, a) : standings.compare(a, b);

export const differClearly = (a: SweepPoint, b: SweepPoint, standings: Standings): boolean =>
  leadBetween(a, b, standings).verdict === 'better';

/** Whether the ratios of the values are known: they are exact, or all runs arrive at the same step. */
export function hasKnownRatios(entries: readonly Entry[]): boolean {
  const [{ score: first }] = entries;
  return (
    entries.every(({ score }) => earliestOf(score) === undefined && !boundOf(score)) ||
    entries.every(({ score }) => score.crossing?.key === first.crossing?.key && arriveTogether(first, score))
  );
}

/** Whether the ends differ clearly, and the values between them make only minor moves in the other direction. */
export function hasOneDirection(sweep: Sweep, standings: Standings): boolean {
  if (!differClearly(sweep[0], endOf(sweep), standings)) return false;
  const change = changeOver(sweep);
  let furthest = sweep[0];
  for (const point of sweep) {
    const setback = (furthest.value - point.value) / change;
    if (setback <= 0) furthest = point;
    else if (setback > MINOR_SHARE) return false;
    else if (!areNear(furthest.value, point.value) && differClearly(furthest, point, standings)) return false;
  }
  return true;
}

/** The longest beginning of a list whose lowest and highest value pass the test. */
export function countWithin(values: readonly number[], areClose: (low: number, high: number) => boolean): number {
  let low = values[0];
  let high = values[0];
  for (const [i, value] of values.entries()) {
    low = Math.min(low, value);
    high = Math.max(high, value);
    if (!areClose(low, high)) return i;
  }
  return values.length;
}

/** The number of points at the start whose values are near each other, and differ by a minor share of `change`. */
export const countNear = (sweep: Sweep, change: number): number =>
  countWithin(
    sweep.map(({ value }) => value),
    (low, high) => areNear(low, high) && high - low <= MINOR_SHARE * Math.abs(change),
  );
