/**
 * The difference between the sides of a comparison over seeds, with its interval. Runs with the same seed are paired,
 * so that the noise which they share does not count.
 */

import type { Expr } from '../../api/expr.ts';
import type { Column } from '../../api/plan.ts';
import type { SeedDifference } from '../../api/report.ts';
import type { Scope } from '../../base/expr/evaluate.ts';
import { foldWithoutInterval, intervalByJackknife } from '../../base/expr/intervals.ts';
import { compareWithinRounding } from '../../base/numbers/rounding.ts';
import { formatQuantity } from '../../base/units/format.ts';
import type { Results } from '../results.ts';
import { boundsOf, type Comparison } from './bounds.ts';

/** `undefined` without several seeds, and for figures that have no interval. */
export type DifferenceAt = (comparison: Comparison, point: number) => SeedDifference | undefined;

export function createDifferences(results: Results, columns: readonly Column[]): DifferenceAt {
  return (comparison, point) => {
    const seeds = results.repeatsOf(point);
    if (seeds.length < 2 || foldWithoutInterval(comparison, columns)) return undefined;
    const subtract = comparison.isTolerant ? compareWithinRounding : (a: number, b: number): number => a - b;
    const differenceIn = (scope: Scope): number =>
      subtract(valueOrBound(comparison.left, scope), valueOrBound(comparison.right, scope));
    const value = differenceIn(results.scopeAt(point));
    const interval = intervalByJackknife(seeds.map((repeat) => differenceIn(results.scopesWithout(repeat)(point))));
    if (!Number.isFinite(value) || !Number.isFinite(interval)) return undefined;
    return { value, interval, nSeeds: seeds.length, isWithinNoise: isWithinNoise(value, interval) };
  };
}

/** The test of `significantly`, and of every verdict over seeds. */
export const isWithinNoise = (difference: number, interval: number): boolean =>
  interval > 0 && Math.abs(difference) <= interval;

/** A side that reads an incomplete run is represented by the bound that its recorded values give. */
const valueOrBound = (side: Expr, scope: Scope): number => {
  const ends = boundsOf(side, scope).filter(Number.isFinite);
  return ends.at(-1) ?? Number.NaN;
};

/** `difference -0.00061 ± 0.00092 over 10 seeds`; if one side is a constant, `± 40 s over 10 seeds`. */
export function describeDifference(
  { value, interval, nSeeds }: SeedDifference,
  unit: string,
  isOfTwoFigures: boolean,
): string {
  const spread = `± ${formatQuantity(interval, unit, 2)} over ${nSeeds} seeds`;
  return isOfTwoFigures ? `difference ${formatQuantity(value, unit, 3)} ${spread}` : spread;
}
