/** The points of a stored run with their metrics, and a row as it looks at one of them. */
import type { Bound, Cell, ReportColumn } from '../../../api/report.ts';
import type { AxisValue, Direction } from '../../../api/run.ts';
import { commonUnit, SYSTEMS, shownUnit } from '../../../base/units/format.ts';
import { readableCell } from '../../../charts/drawing/format-cell.ts';
import { markBound } from '../../../charts/tables/bound-marks.ts';
import type { RunRow } from '../run-rows.ts';
import type { PointSettings } from '../settings/setting.ts';
import { settingsAtPoint } from '../settings/shown-settings.ts';

/** A metric, a column, an axis, or the goal of a search. */
export interface RunMetric extends ReportColumn {
  readonly better?: Direction;
  readonly isAxis?: boolean;
  readonly isGoal?: boolean;
}

export interface RunPoint {
  readonly axes: Readonly<Record<string, AxisValue>>;
  /** `lr = 0.1`; empty for a run without axes. */
  readonly label: string;
  readonly nSeeds: number;
  /** Without the common settings. */
  readonly settings: PointSettings;
  /** Means over the seeds in base units; `null` if a seed has no value. */
  readonly values: Readonly<Record<string, Cell>>;
  readonly bounds?: Readonly<Record<string, Bound>>;
  /** Whether a search has chosen it. */
  readonly isAnswer?: boolean;
}

export interface RunPoints {
  readonly metrics: readonly RunMetric[];
  readonly points: readonly RunPoint[];
  /** The settings that all points share; empty for a run without axes. */
  readonly common: PointSettings;
  /** Why the records cannot be read. */
  readonly problem?: string;
}

export const NO_POINTS: RunPoints = { metrics: [], points: [], common: {} };

/** If a metric is requested, a row has the settings and the main metric of one point. */
export interface SelectedRow extends RunRow {
  readonly point?: RunPoint;
  readonly metrics?: readonly RunMetric[];
}

export function rowAtPoint(row: RunRow, point: RunPoint, { metrics, common }: RunPoints): SelectedRow {
  const value = row.metric && point.values[row.metric.name];
  const metric =
    row.metric && typeof value === 'number'
      ? { ...row.metric, best: value, worst: value, worstOutcome: undefined }
      : undefined;
  return { ...row, point, metrics, metric, settings: settingsAtPoint(row.settings, { ...common, ...point.settings }) };
}

/** The case matters only if it tells two metrics apart. */
export const metricNamed = ({ metrics = [] }: Pick<SelectedRow, 'metrics'>, name: string): RunMetric | undefined =>
  metrics.find((one) => one.name === name) ?? metrics.find((one) => one.name.toLowerCase() === name.toLowerCase());

export function metricValue(row: SelectedRow, name: string): Cell {
  const metric = metricNamed(row, name);
  return (metric && row.point?.values[metric.name]) ?? null;
}

/** Prints the cells of a column in one system of units: empty if a run has no such metric, and a dash without a value. */
export function metricCells(rows: readonly SelectedRow[], name: string): (row: SelectedRow) => string {
  const values = rows.map((row) => metricValue(row, name));
  const systems = new Map<string, string>();
  return (row) => {
    const metric = metricNamed(row, name);
    if (!metric) return '';
    const unit = systems.get(metric.unit) ?? commonUnit(metric, values);
    systems.set(metric.unit, unit);
    const text = readableCell(metricValue(row, name), SYSTEMS.has(metric.unit) ? unit : shownUnit(metric));
    return markBound(text, row.point?.bounds?.[metric.name]);
  };
}

/** The names of the metrics and columns that have a value in one of the runs. */
export function measuredNames(runs: Iterable<RunPoints>): string[] {
  const measured = [...runs].flatMap(({ metrics, points }) =>
    metrics.filter(({ name, isAxis }) => !isAxis && points.some(({ values }) => values[name] !== null)),
  );
  return [...new Set(measured.map(({ name }) => name))];
}
