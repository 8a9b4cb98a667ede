/** What a report stores beside its rows, so that tables which are made from it alone agree with its charts. */

import type { Expr } from '../../api/expr.ts';
import type { Experiment } from '../../api/plan.ts';
import type { ColumnStatistics, ExperimentReport, PointStatistics, ReportColumn } from '../../api/report.ts';
import { readsOtherRuns } from '../../base/expr/walk.ts';
import { createScores, type ScoreAt } from '../comparison/scores.ts';
import { earliestOf } from '../comparison/verdict.ts';
import { runsAt } from '../curves/curve-samples.ts';
import type { Results } from '../results/results.ts';
import { createBoundFinder } from './bisection-bounds.ts';
import { meanPath } from './cost-range.ts';
import { createEstimator } from './estimates.ts';
import { describeOutcomes } from './outcomes.ts';
import { curveKeyAt } from './range-ends.ts';

export function statisticsOfReport(
  experiment: Experiment,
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

  const rangesAt = createStoredRanges(experiment, results, all);
  const statistics: PointStatistics[] = [];
  for (let point = 0; point < grid.nPoints; point++) {
    const outcome = describeOutcomes(results.outcomesAt(point));
    const bounds = boundsAt(point);
    const ranges = outcome || results.costs?.hasInterval ? rangesAt(point) : undefined;
    const run =
      (outcome || bounds || ranges || combined.length > 0) && finished[point * nRepeats + results.repeatsOf(point)[0]];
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
      ...ranges,
    });
  }
  const directions = all.map((expr) => [expr.name, quantities.directionOf(expr)]).filter(([, better]) => better);
  return {
    ...(directions.length > 0 && { directions: Object.fromEntries(directions) }),
    ...(statistics.length > 0 && { statistics }),
  };
}

/** The returned function gives `undefined` for a point whose costs are exact, or have no bound. */
function createStoredRanges(
  experiment: Experiment,
  results: Results,
  columns: readonly Extract<Expr, { op: 'name' }>[],
): (point: number) => Pick<PointStatistics, 'lowerEnds' | 'curveKey' | 'untestedTimes'> | undefined {
  const { costs, quantities } = results;
  if (!costs) return () => undefined;
  const ofMetric = (metric: string) => (point: number) => {
    const ranges = runsAt(point, results).flatMap((run) => costs.rangeOf(run, metric) ?? []);
    const isBounded = ranges.length === results.repeatsOf(point).length && ranges.every(({ form }) => form !== 'never');
    return isBounded && ranges.some(({ form }) => form !== 'exact') ? ranges.map(({ low }) => low) : undefined;
  };
  const ofColumn = (scoreAt: ScoreAt) => (point: number) => {
    const score = scoreAt(point);
    const low = score?.isLowerBound ? score : score && earliestOf(score) !== undefined && score.range?.low;
    return low ? (low.samples?.flat() ?? [low.value]).filter(Number.isFinite) : undefined;
  };
  const readers = columns.flatMap((expr) => {
    const resolved = quantities.resolve(expr);
    if (readsOtherRuns(resolved) || !quantities.readsCost(resolved)) return [];
    const metric = quantities.metricOf(expr);
    return {
      name: expr.name,
      endsAt: metric ? ofMetric(metric) : ofColumn(createScores({ experiment, results, planned: experiment }, expr)),
    };
  });
  return (point) => {
    const entries = readers
      .map(({ name, endsAt }) => [name, endsAt(point) ?? []] as const)
      .filter(([, ends]) => ends.length > 0);
    if (entries.length === 0) return undefined;
    return {
      lowerEnds: Object.fromEntries(entries),
      ...(costs.hasInterval && {
        curveKey: curveKeyAt(point, results),
        untestedTimes: meanPath(
          runsAt(point, results).map(({ untested, metrics }) => ({
            samples: untested?.samples?.elapsedTime,
            cost: Number(metrics.elapsedTime),
          })),
        ),
      }),
    };
  };
}
