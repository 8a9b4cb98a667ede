/** The one metric by which a table of runs ranks a run: its range over the points, each as the mean of its seeds. */

import type { ExperimentReport } from '../../api/report.ts';
import { pointsOfReport } from '../../charts/tables/seed-means.ts';

export interface MainMetric {
  readonly name: string;
  readonly unit: string;
  readonly best: number;
  readonly worst: number;
  readonly isHigherBetter: boolean;
}

/** The goal of a search, or the first metric that the file asks for. Points with incomplete seeds are left out. */
export function mainMetric(report: ExperimentReport): MainMetric | undefined {
  const { searches, asked = [], directions = {}, metrics } = report;
  const goal = searches?.[0]?.goals[0];
  if (goal) {
    const values = searches.flatMap(({ best }) => best.slice(0, searches[0].goals.length > 1 ? undefined : 1));
    return rangeOf(
      goal.label,
      goal.unit,
      goal.direction === 'maximize',
      values.map((point) => point.values[0]),
    );
  }
  const name = asked.find((one) => Object.hasOwn(directions, one));
  const metric = metrics.find((one) => one.name === name);
  return (
    metric && rangeOf(metric.name, metric.unit, directions[metric.name] === 'higher', meansOf(report, metric.name))
  );
}

function meansOf(report: ExperimentReport, metric: string): number[] {
  return pointsOfReport(report)
    .filter(({ nRows, outcome }) => nRows >= (report.progress.seeds ?? 1) && !outcome)
    .flatMap((point) => point.statisticsOf(metric)?.mean ?? []);
}

function rangeOf(name: string, unit: string, isHigherBetter: boolean, values: number[]): MainMetric | undefined {
  const sorted = values.filter(Number.isFinite).sort((a, b) => (isHigherBetter ? b - a : a - b));
  if (sorted.length === 0) return undefined;
  return { name, unit, best: sorted[0], worst: sorted[sorted.length - 1], isHigherBetter };
}
