/** Joins the rows of the seeds of each point, for tables that people read: a mean and its 95 % confidence interval. */

import {
  type Cell,
  type ColumnStatistics,
  type ExperimentReport,
  OUTCOME,
  type PointStatistics,
  type ReportColumn,
} from '../../api/report.ts';
import { spreadOf } from '../../base/expr/intervals.ts';
import { shownValue } from '../../base/expr/shown-value.ts';
import { equalWithinRounding } from '../../base/numbers/rounding.ts';
import { sampleMean } from '../../base/numbers/sample-mean.ts';
import { commonSystem, formatQuantityWithInterval, shownUnit, type UnitSystem } from '../../base/units/format.ts';
import { readableCell } from '../drawing/format-cell.ts';
import { boundIn, markBound, withBounds } from './bound-marks.ts';
import { pointKey } from './point-key.ts';

export type Row = ExperimentReport['rows'][number];

/** No name of a column has this form. */
const intervalKey = (name: string): string => `±${name}`;

/** Half the width of the interval of a cell; `undefined` for a single run, and if all seeds agree. */
export const intervalIn = (row: Row, name: string): number | undefined =>
  (row[intervalKey(name)] as number) || undefined;

const lowerBoundKey = (name: string): string => `>${name}`;

/** For an empty cell: the mean cost that the seeds exceed, because some have missed the target. */
export const lowerBoundIn = (row: Row, name: string): number | undefined =>
  row[lowerBoundKey(name)] as number | undefined;

export const hasSeeds = ({ progress, axes }: ExperimentReport): boolean =>
  (progress.seeds ?? 1) > 1 && axes.at(-1)?.name === 'seed';

export interface ReportPoint extends Pick<PointStatistics, 'lowerEnds' | 'curveKey' | 'untestedTimes'> {
  /** Its rows, followed by the axis values of its failed runs. */
  readonly runs: readonly Row[];
  readonly nRows: number;
  readonly outcome: string | undefined;
  /** `null` if a seed has no value, as in claims and charts. */
  statisticsOf(column: string): ColumnStatistics | null;
}

export type ReportOfPoints = Pick<ExperimentReport, 'axes' | 'rows' | 'failures' | 'statistics'>;

export function pointsOfReport({ axes, rows, failures, statistics = [] }: ReportOfPoints): readonly ReportPoint[] {
  const stored = new Map(statistics.map((point) => [pointKey(point.axes, axes), point]));
  const points = new Map<string, { readonly runs: Row[]; nRows: number }>();
  for (const [i, run] of [...rows, ...failures.map((failure) => failure.axes)].entries()) {
    const key = pointKey(run, axes);
    const point = points.get(key) ?? { runs: [], nRows: 0 };
    point.runs.push(run);
    if (i < rows.length) point.nRows++;
    points.set(key, point);
  }
  return [...points].map(([key, { runs, nRows }]) => {
    const { outcome, columns = {}, lowerEnds, curveKey, untestedTimes } = stored.get(key) ?? {};
    const statisticsOf = (name: string): ColumnStatistics | null => {
      if (Object.hasOwn(columns, name)) return columns[name];
      const cells = runs.map((run) => run[name]);
      return cells.every((cell) => typeof cell === 'number') ? spreadOf(cells) : null;
    };
    return { runs, nRows, outcome, statisticsOf, lowerEnds, curveKey, untestedTimes };
  });
}

/** `undefined` if the column is exact at this point, or has no bound. */
export const lowerEndOf = ({ lowerEnds = {} }: ReportPoint, column: string): number | undefined =>
  Object.hasOwn(lowerEnds, column) ? sampleMean(lowerEnds[column]) : undefined;

const pointsWithRows = (report: ExperimentReport): readonly ReportPoint[] =>
  pointsOfReport(report).filter(({ nRows }) => nRows > 0);

/** The report with a row per point, and its bounds. A cell is empty if a seed has no value, as in claims and charts. */
export function seedMeans(report: ExperimentReport): ExperimentReport {
  if (!hasSeeds(report)) return withBounds(report);
  const axes = report.axes.slice(0, -1);
  const rows = pointsWithRows(report).map((point) => {
    const { runs, outcome, statisticsOf } = point;
    const row: Record<string, Cell> = { ...runs[0] };
    for (const { name } of report.metrics) {
      const found = statisticsOf(name);
      const isSameText = typeof row[name] !== 'number' && runs.every((run) => run[name] === row[name]);
      row[name] = found?.mean ?? (isSameText ? row[name] : null);
      const lowerBound = found ? undefined : lowerEndOf(point, name);
      if (lowerBound !== undefined) row[lowerBoundKey(name)] = lowerBound;
      if (found?.ci95 && !equalWithinRounding(found.mean, found.mean + found.ci95)) row[intervalKey(name)] = found.ci95;
    }
    if (outcome && typeof runs[0][OUTCOME] === 'string') row[OUTCOME] = outcome;
    return row;
  });
  return withBounds({ ...report, axes, rows });
}

/** What a table of `seedMeans` shows; empty for a report with one seed. */
export function seedsNote(report: ExperimentReport): string {
  if (!hasSeeds(report)) return '';
  const { seeds = 1 } = report.progress;
  const fewest = pointsWithRows(report).reduce((least, { nRows }) => Math.min(least, nRows), seeds);
  const missing = fewest < seeds ? `, but some points have a result for only ${fewest}` : '';
  return `means of ${seeds} seeds ± their 95 % confidence interval${missing}`;
}

export interface ShownColumn extends Omit<ReportColumn, 'shownAs'> {
  readonly shownAs?: UnitSystem;
}

/** The metrics with one system of units for each column. Axes do not need this: they keep their values as written. */
export function withUnitSystems(metrics: readonly ReportColumn[], rows: readonly Row[]): readonly ShownColumn[] {
  return metrics.map((metric) => {
    const cells = rows.map((row) => row[metric.name]);
    const shownAs = commonSystem(cells, shownUnit(metric));
    return shownAs ? { ...metric, shownAs } : metric;
  });
}

/** `31.2 s`, with an interval `31.20 ± 0.83 s`, or as a bound: `≤ 65 GB/s`, `> 40 s`. */
export const cellText = (row: Row, column: ShownColumn): string =>
  markBound(valueText(row, column), boundIn(row, column.name));

function valueText(row: Row, column: ShownColumn): string {
  const [cell, interval, unit] = [row[column.name], intervalIn(row, column.name), shownUnit(column)];
  const lowerBound = lowerBoundIn(row, column.name);
  if (lowerBound !== undefined) return `> ${readableCell(lowerBound, unit)}`;
  if (interval === undefined || typeof cell !== 'number') return readableCell(shownValue(cell, column), unit);
  return formatQuantityWithInterval(cell, interval, unit);
}
