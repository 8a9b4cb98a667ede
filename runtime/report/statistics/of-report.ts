/** What a report stores beside its rows, so that tables which are made from it alone agree with its charts. */

import type { Expr } from '../../api/expr.ts';
import type { ColumnStatistics, ExperimentReport, PointStatistics, ReportColumn } from '../../api/report.ts';
import { readsOtherRuns } from '../../base/expr/walk.ts';
import type { Results } from '../results.ts';
import { createBoundFinder } from './bisection-bounds.ts';
import { createEstimator } from './estimates.ts';
import { describeOutcomes } from './outcomes.ts';

export function statisticsOfReport(
  results: Results,
  columns: readonly ReportColumn[],
): Pick<ExperimentReport, 'directions' | 'statistics'> {
  const { quantities, grid, nRepeats, finished } = results;
  const all = columns.map(({ name }) => ({ op: 'name', name }) as const);
  const combined = nRepeats > 1 ? all.filter((expr) => readsOtherRuns(quantities.resolve(expr))) : [];
  const estimator = createEstimator(results);
  const boundsAt = createBoundFinder(
    all.map((expr) => [expr.name, expr]),
    results,
  );

  function statisticsAt(expr: Expr, point: number): ColumnStatistics | null | undefined {
    const { value } = estimator.centreOf(expr, point);
    if (typeof value !== 'number') return value === null ? null : undefined;
    const { std = 0, ci95 = 0, isOfMeans } = estimator.spreadOf(expr, point) ?? {};
    return { mean: value, std, ci95, ...(isOfMeans && { isOfMeans }) };
  }

  const statistics: PointStatistics[] = [];
  for (let point = 0; point < grid.nPoints; point++) {
    const outcome = describeOutcomes(results.outcomesAt(point));
    const bounds = boundsAt(point);
    const run = (outcome || bounds || combined.length > 0) && finished[point * nRepeats + results.repeatsOf(point)[0]];
    if (!run) continue;
    const entries = (outcome ? all : combined).flatMap((expr) => {
      const found = statisticsAt(expr, point);
      return found === null || (found && combined.includes(expr)) ? [[expr.name, found]] : [];
    });
    statistics.push({
      axes: run.axes,
      ...(outcome && { outcome }),
      columns: Object.fromEntries(entries),
      ...(bounds && { bounds }),
    });
  }
  const directions = all.map((expr) => [expr.name, quantities.directionOf(expr)]).filter(([, better]) => better);
  return {
    ...(directions.length > 0 && { directions: Object.fromEntries(directions) }),
    ...(statistics.length > 0 && { statistics }),
  };
}
