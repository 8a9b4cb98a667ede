/** Ranks the points that a sentence compares. Points are tied if their bands overlap, or without bands, within 1 %. */
import type { ChartPoint } from '../../../api/report.ts';
import type { Direction } from '../../../api/run.ts';
import { equalWithinRounding } from '../../../base/numbers/rounding.ts';

export interface Named {
  readonly name: string;
  readonly point: ChartPoint;
}

const EQUAL = 0.01;

export const areEqual = (a: number, b: number): boolean =>
  Number.isFinite(a - b) && Math.abs(a - b) <= EQUAL * Math.max(Math.abs(a), Math.abs(b));

const hasBand = ({ y, low = y, high = y }: ChartPoint): boolean => !equalWithinRounding(low, high);

/** Overlap does not depend on a constant in the metric, such as the minimum of a loss. */
export const areTied = (a: ChartPoint, b: ChartPoint): boolean =>
  hasBand(a) || hasBand(b)
    ? (a.low ?? a.y) <= (b.high ?? b.y) && (b.low ?? b.y) <= (a.high ?? a.y)
    : areEqual(a.y, b.y);

/** For two points that are tied. */
export const tieWords = (a: ChartPoint, b: ChartPoint): string =>
  hasBand(a) || hasBand(b)
    ? 'do not differ clearly'
    : equalWithinRounding(a.y, b.y)
      ? 'are equal'
      : 'differ by at most 1 %';

/** Best first. */
export const ranked = (all: readonly Named[], better: Direction): readonly Named[] =>
  all.toSorted((a, b) => (better === 'lower' ? a.point.y - b.point.y : b.point.y - a.point.y));

/** The best, followed by those that are tied with it. */
export function leaders(all: readonly Named[], better: Direction): readonly Named[] {
  const sorted = ranked(all, better);
  return sorted.filter(({ point }) => areTied(point, sorted[0].point));
}
