/**
 * The difference between the sides of a comparison over seeds, with its interval. Runs with the same seed are paired,
 * so that the noise which they share does not count.
 */

import type { Expr } from '../../api/expr.ts';
import type { SeedDifference } from '../../api/report.ts';
import type { Scope } from '../../base/expr/evaluate.ts';
import { foldWithoutInterval, intervalByJackknife } from '../../base/expr/intervals.ts';
import { createPointScopes, type MetricAt } from '../../base/expr/point-scope.ts';
import { compareWithinRounding } from '../../base/numbers/rounding.ts';
import { formatQuantity } from '../../base/units/format.ts';
import type { Results } from '../results/results.ts';
import { boundsOf, type Comparison, type LowOf } from './bounds.ts';

/** `undefined` without several seeds, and for figures that have no interval. */
export type DifferenceAt = (comparison: Comparison, point: number) => SeedDifference | undefined;

/** `metricOf` replaces the final metrics. */
export function createDifferences(results: Results, metricOf = results.finalMetric): DifferenceAt {
  const scopeAt = results.scopesWith(metricOf);
  const scopesWithout = results.scopesWithout(metricOf);
  return (comparison, point) => {
    if (results.nRepeats < 2 || foldWithoutInterval(comparison, results.columns)) return undefined;
    const seeds = seedsRead(comparison, point, results);
    if (seeds.length < 2) return undefined;
    const value = differenceIn(comparison, scopeAt(point));
    const interval = intervalByJackknife(seeds.map((repeat) => differenceIn(comparison, scopesWithout(repeat)(point))));
    if (!Number.isFinite(value) || !Number.isFinite(interval)) return undefined;
    return { value, interval, nSeeds: seeds.length, isWithinNoise: isWithinNoise(value, interval) };
  };
}

/** The best trials of searches can have different numbers of runs. */
function seedsRead(comparison: Comparison, point: number, results: Results): readonly number[] {
  if (!results.chosenAt) return results.repeatsOf(point);
  let nSeeds = 0;
  const countRuns: MetricAt = (at, metric, repeat) => {
    nSeeds = Math.max(nSeeds, results.nRunsAt(at));
    return results.meansOf(results.readerOf())(at, metric, repeat);
  };
  differenceIn(comparison, createPointScopes(results.grid, results.columns, countRuns, results.repeatsOf, true)(point));
  return results.repeatsOf(point).slice(0, nSeeds);
}

/** The left side minus the right one. */
export function differenceIn({ left, right, isTolerant }: Comparison, scope: Scope, lowOf?: LowOf): number {
  const [a, b] = [left, right].map((side) => valueOrBound(side, scope, lowOf));
  return isTolerant ? compareWithinRounding(a, b) : a - b;
}

/** The test of `significantly`, and of every verdict over seeds. */
export const isWithinNoise = (difference: number, interval: number): boolean =>
  interval > 0 && Math.abs(difference) <= interval;

/** A side that reads an incomplete run is represented by the bound that its recorded values give. */
const valueOrBound = (side: Expr, scope: Scope, lowOf?: LowOf): number => {
  const ends = boundsOf(side, scope, lowOf).filter(Number.isFinite);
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
