/** Ranks the points that a sentence compares. Points within 1 %, or with overlapping bands, are tied. */
import type { ChartModelAxis, ChartPoint } from '../../api/report.ts';
import type { Goal } from '../drawing/metric-goal.ts';
import { unicodeText } from '../drawing/text-spans.ts';

export interface Named {
  readonly name: string;
  readonly point: ChartPoint;
}

const EQUAL = 0.01;

export const areEqual = (a: number, b: number): boolean =>
  Math.abs(a - b) <= EQUAL * Math.max(Math.abs(a), Math.abs(b));

const areTied = (a: ChartPoint, b: ChartPoint): boolean =>
  areEqual(a.y, b.y) || ((a.low ?? a.y) <= (b.high ?? b.y) && (b.low ?? b.y) <= (a.high ?? a.y));

/** Best first. */
export const ranked = (all: readonly Named[], goal: Goal): readonly Named[] =>
  all.toSorted((a, b) => (goal === 'low' ? a.point.y - b.point.y : b.point.y - a.point.y));

/** The best, followed by those that are tied with it. */
export function leaders(all: readonly Named[], goal: Goal): readonly Named[] {
  const sorted = ranked(all, goal);
  return sorted.filter(({ point }) => areTied(point, sorted[0].point));
}

/** `is fastest`, `has the lowest loss`. */
export function bestWords({ label, unit }: ChartModelAxis, goal: Goal): string {
  return goal === 'low' && unit === 's' && /time|clock/i.test(label) ? 'is fastest' : `has the ${goal}est ${label}`;
}

export const quoted = (name: string): string => `\`${unicodeText(name)}\``;
