/** Joins the rows of the seeds of each point, for tables that people read: a mean and its 95 % confidence interval. */
import { mean } from 'simple-statistics';
import type { Cell, ExperimentReport, ReportColumn } from '../../api/report.ts';
import { intervalOfMean } from '../../base/expr/intervals.ts';
import { bestUnit, formatNumber, formatQuantity, shownUnit } from '../../base/units/format.ts';
import { readableCell } from '../drawing/format-cell.ts';

type Row = ExperimentReport['rows'][number];

/** No name of a column has this form. */
const intervalKey = (name: string): string => `±${name}`;

/** Half the width of the interval of a cell; `undefined` for a single run, and if all seeds agree. */
export const intervalIn = (row: Row, name: string): number | undefined =>
  (row[intervalKey(name)] as number) || undefined;

export const hasSeeds = ({ progress, axes }: ExperimentReport): boolean =>
  (progress.seeds ?? 1) > 1 && axes.at(-1)?.name === 'seed';

function rowsByPoint(report: ExperimentReport): readonly (readonly Row[])[] {
  const axes = report.axes.slice(0, -1);
  const points: Row[][] = [];
  for (const row of report.rows) {
    const last = points.at(-1);
    if (last && axes.every(({ name }) => last[0][name] === row[name])) last.push(row);
    else points.push([row]);
  }
  return points;
}

/** The report with a row per point. A cell is empty if a seed has no value, as in claims and charts. */
export function seedMeans(report: ExperimentReport): ExperimentReport {
  if (!hasSeeds(report)) return report;
  const axes = report.axes.slice(0, -1);
  const rows = rowsByPoint(report).map((runs) => {
    const row: Record<string, Cell> = { ...runs[0] };
    for (const { name } of report.metrics) {
      const cells = runs.map((run) => run[name]);
      if (cells.every((cell) => cell === cells[0])) continue;
      const areNumbers = cells.every((cell) => typeof cell === 'number');
      row[name] = areNumbers ? mean(cells) : null;
      if (areNumbers) row[intervalKey(name)] = intervalOfMean(cells);
    }
    return row;
  });
  return { ...report, axes, rows };
}

/** What a table of `seedMeans` shows; empty for a report with one seed. */
export function seedsNote(report: ExperimentReport): string {
  if (!hasSeeds(report)) return '';
  const { seeds = 1 } = report.progress;
  const fewest = rowsByPoint(report).reduce((least, runs) => Math.min(least, runs.length), seeds);
  const missing = fewest < seeds ? `, but some points have a result for only ${fewest}` : '';
  return `means of ${seeds} seeds ± their 95 % confidence interval${missing}`;
}

/** `31.2 s`, or with an interval `31.2 ± 0.8 s`. */
export function cellText(row: Row, column: ReportColumn): string {
  const [cell, interval, unit] = [row[column.name], intervalIn(row, column.name), shownUnit(column)];
  if (interval === undefined || typeof cell !== 'number') return readableCell(cell, unit);
  const shared = bestUnit(cell, unit);
  if (!shared) return `${formatQuantity(cell, unit)} ± ${formatQuantity(interval, unit, 2)}`;
  return `${formatNumber(cell / shared.factor)} ± ${formatNumber(interval / shared.factor, 2)} ${shared.symbol}`;
}
