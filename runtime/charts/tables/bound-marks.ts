/** Marks values that are not proved exact, in tables that people read. */
import type { Bound, ExperimentReport } from '../../api/report.ts';
import { pointKey } from './point-key.ts';

const SIGNS: Readonly<Record<Bound, string>> = { upper: '≤', lower: '≥', estimate: '≈' };

/** No name of a column has this form. */
export const boundKey = (name: string): string => `≤${name}`;

/** Copies the bounds of each point into its rows, where `boundIn` reads them. */
export function withBounds(report: ExperimentReport): ExperimentReport {
  const { axes, statistics = [] } = report;
  if (!statistics.some(({ bounds }) => bounds)) return report;
  const byPoint = new Map(statistics.map((point) => [pointKey(point.axes, axes), point.bounds]));
  const rows = report.rows.map((row) => {
    const bounds = Object.entries(byPoint.get(pointKey(row, axes)) ?? {});
    return { ...row, ...Object.fromEntries(bounds.map(([name, bound]) => [boundKey(name), bound])) };
  });
  return { ...report, rows };
}

/** For a row of `withBounds`; `undefined` if the cell is exact. */
export const boundIn = (row: ExperimentReport['rows'][number], name: string): Bound | undefined =>
  typeof row[name] === 'number' ? (row[boundKey(name)] as Bound | undefined) : undefined;

/** `≤ 65 GB/s` for an upper bound. */
export const markBound = (text: string, bound: Bound | undefined): string => (bound ? `${SIGNS[bound]} ${text}` : text);
