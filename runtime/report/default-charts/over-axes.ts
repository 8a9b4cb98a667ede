/** The default chart of a sweep: one figure over the axis that has most to show, with a series for the other axes. */

import type { Chart, ChartArg, Experiment } from '../../api/plan.ts';
import type { ChartModel, ReportColumn, SeriesChartModel } from '../../api/report.ts';
import { scaleFor } from '../../charts/build/series.ts';
import { createChart } from '../charts.ts';
import type { Results } from '../results.ts';
import { takenNames } from '../visible-metrics.ts';
import { MOST_LINES } from './draws-courses.ts';

/** Larger sweeps get no chart unless they ask for one, because it takes as long as their table. */
const MOST_POINTS = 5000;
const MOST_BARS = 60;

/** Whether an axis has at least three numbers, which a line can connect. */
function isScale({ name }: ReportColumn, { grid }: Results): boolean {
  const values = grid.valuesOf(name);
  return values.length > 2 && values.every((value) => typeof value === 'number');
}

/** The axis with most numbers, or else with most values; `undefined` if nothing varies. */
export function mainAxis(results: Results): ReportColumn | undefined {
  const count = ({ name }: ReportColumn): number => results.grid.valuesOf(name).length;
  return results.grid.axes
    .filter((axis) => count(axis) > 1)
    .toSorted((a, b) => Number(isScale(b, results)) - Number(isScale(a, results)) || count(b) - count(a))[0];
}

/** A heatmap if there would be too many series. */
export function chartOverAxes(y: ReportColumn, experiment: Experiment, results: Results): readonly ChartModel[] {
  const { grid } = results;
  const x = mainAxis(results);
  if (!x || grid.nPoints > MOST_POINTS) return [];
  const isHidden = takenNames(experiment).has(y.name) && experiment.metrics.some(({ name }) => name === y.name);
  if (isHidden) return [];
  const kind = isScale(x, results) ? 'line' : 'bar';
  const places = grid.valuesOf(x.name);
  const isFull = grid.nPoints / places.length > MOST_LINES || (kind === 'bar' && grid.nPoints > MOST_BARS);
  const heights = results.finished.flatMap((run) => (run?.type === 'summary' ? (run.metrics[y.name] ?? []) : []));
  if (isFull) return heatmapOf(x, y, scaleFor(heights), experiment, results);
  const isWide = kind === 'line' && scaleFor(places as number[]) === 'log';
  const args = {
    x: figure(x),
    y: figure(y),
    xScale: value(isWide ? 'log' : 'auto'),
    yScale: value(y.unit === 'B/s' ? 'linear' : scaleFor(heights)),
    band: value('ci95'),
  };
  const chart: Chart = { kind, title: `${y.name} ${kind === 'line' ? 'over' : 'by'} ${x.name}`, args };
  return [{ ...(createChart(chart, 0, results, experiment) as SeriesChartModel), isDefault: true }];
}

export const figure = ({ name, unit }: ReportColumn): ChartArg => ({
  is: 'figure',
  figure: { expr: { op: 'name', name }, label: name, unit },
});
export const value = (text: string): ChartArg => ({ is: 'value', value: text });

/** Over `x` and the largest other axis. Further axes have their first value, which the title names. */
function heatmapOf(
  x: ReportColumn,
  shown: ReportColumn,
  scale: string,
  experiment: Experiment,
  results: Results,
): readonly ChartModel[] {
  const { grid } = results;
  const [y] = grid.axes
    .filter(({ name }) => !grid.companions(x.name).includes(name))
    .toSorted((a, b) => grid.valuesOf(b.name).length - grid.valuesOf(a.name).length);
  if (!y) return [];
  const axis = ({ name, unit }: ReportColumn): ChartArg => ({ is: 'axis', name, unit });
  const args = { x: axis(x), y: axis(y), value: figure(shown), scale: value(scale) };
  const title = `${shown.name} by ${x.name} and ${y.name}`;
  return [createChart({ kind: 'heatmap', title, args }, 0, results, experiment)];
}
