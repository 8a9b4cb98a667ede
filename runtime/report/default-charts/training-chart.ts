/** The default chart of a training: its loss over time or steps, with the target of `until` as a line. */

import type { Experiment, Figure } from '../../api/plan.ts';
import type { ChartModel, ChartSeries, SeriesChartModel } from '../../api/report.ts';
import type { SummaryRecord } from '../../api/run.ts';
import { formatQuantity } from '../../base/units/format.ts';
import { scaleFor } from '../../charts/build/series.ts';
import type { FinishedPoint } from '../finished-points.ts';
import { incompleteRuns } from '../incomplete-runs.ts';
import type { Results } from '../results.ts';
import { createEstimator } from '../statistics/estimates.ts';
import { hasCondition, isTimed, limitsOf, targetOf } from '../training-target.ts';
import { drawsCourses } from './draws-courses.ts';
import { chartOverAxes } from './over-axes.ts';

/** The x axis ends at this multiple of the last arrival. */
const BEYOND_ARRIVAL = 1.5;
/** The y axis ends at this multiple of the largest start, so that a diverging run leaves the others readable. */
export const BEYOND_START = 3;

type Line = { readonly x: number; readonly y: number }[];

/** Larger sweeps, and results without a history, get their last values over the axes. */
export function trainingCharts(
  experiment: Experiment,
  results: Results,
  points: readonly FinishedPoint[],
): readonly ChartModel[] {
  const { metric, unit } = targetOf(experiment);
  const timed = isTimed(points);
  const hasHistory = points.some(({ runs }) => lineOf(runs[0], metric, timed).length > 0);
  if (drawsCourses(experiment, results.grid.nPoints) && hasHistory) {
    const y = { expr: { op: 'name', name: metric }, label: metric, unit } as const;
    return [historyChart(y, timed, experiment, results, points)];
  }
  const isRace = timed && hasCondition(experiment) && points.some(({ runs }) => runs[0].metrics.wallClock !== null);
  return chartOverAxes(isRace ? { name: 'wallClock', unit: 's' } : { name: metric, unit }, experiment, results);
}

/** A line per point, over time if `timed` and else over steps. A metric without a history has only its final value. */
export function historyChart(
  { expr, label: metric, unit }: Figure,
  timed: boolean,
  experiment: Experiment,
  results: Results,
  points: readonly FinishedPoint[],
): SeriesChartModel {
  const target = targetOf(experiment);
  const isTarget = metric === target.metric;
  const histories = points.map(({ runs }) => lineOf(runs[0], metric, timed));
  const isFinal = histories.every((line) => line.length === 0);
  const { centreOf } = createEstimator(results);
  const lines = isFinal
    ? points.map(({ point, runs }) => numbers([{ x: endOf(runs[0], timed), y: centreOf(expr, point).value }]))
    : histories;
  const ends = lines.flatMap((line, i) =>
    hasCondition(experiment) && results.outcomeOf(points[i].runs[0]) === 'reached' ? (line.at(-1)?.x ?? []) : [],
  );
  const right = (!isFinal && BEYOND_ARRIVAL * Math.max(0, ...ends)) || Number.POSITIVE_INFINITY;
  const start = Math.max(...lines.map((line) => line[0]?.y ?? 0));
  const top = isTarget && target.best === 'low' && start > 0 ? BEYOND_START * start : Number.POSITIVE_INFINITY;
  // A line that comes back from above stays whole.
  const all = lines.flatMap((line) => line.slice(0, line.findLastIndex(({ x, y }) => x <= right && y <= top) + 1));
  const highest = all.reduce((max, { y }) => Math.max(max, y), top);
  const leavesTop = lines.some((line) => line.some(({ x, y }) => x <= right && y > highest));
  const limits = isTarget ? limitsOf(target, points, results) : [];
  // A loss can become exactly 0, which is then drawn at the lower end of a logarithmic axis.
  const yScale = scaleFor([...all.map(({ y }) => y), ...limits].filter((y) => y !== 0));
  const end = lines.reduce((max, line) => Math.max(max, line.at(-1)?.x ?? 0), 0);
  const last = Math.min(end, right);
  const series: readonly ChartSeries[] = [
    ...lines.map((line, i) => ({ name: results.describePoint(points[i].point) || metric, points: line })),
    ...limits.map((y) => ({
      name: `target ${formatQuantity(y, unit)}`,
      role: 'reference' as const,
      points: [0, last].map((x) => ({ x, y })),
    })),
  ];
  const seed = points.every(({ runs }) => runs[0].repeat === 0) ? 'first seed' : 'first finished seed';
  const detail = isFinal ? ', final values only' : results.nRepeats > 1 ? `, with the ${seed}` : '';
  return {
    kind: 'line',
    title: `${metric} over ${timed ? 'time' : 'steps'}${detail}`,
    x: {
      label: timed ? 'wallClock' : 'step',
      unit: timed ? 's' : '',
      scale: 'linear',
      ...(end > right && { limits: { max: right } }),
    },
    y: { label: metric, unit, scale: yScale, ...(leavesTop && { limits: { max: highest } }) },
    series,
    ...incompleteRuns(Array(results.grid.nPoints).keys(), results),
    isDefault: true,
  };
}

/** The samples of a run, and its last step. */
function lineOf(run: SummaryRecord, metric: string, timed: boolean): Line {
  const { trace, course, metrics } = run;
  const { steps = [], values = {} } = trace ?? course ?? {};
  if (!Object.hasOwn(values, metric)) return [];
  const places = timed ? (values.wallClock ?? []) : steps;
  const samples = values[metric].map((y, i) => ({ x: places[i], y }));
  const end = { x: endOf(run, timed), y: metrics[metric] };
  return numbers([...samples, ...(steps.at(-1) === metrics.steps ? [] : [end])]);
}

const endOf = ({ metrics }: SummaryRecord, timed: boolean) => (timed ? metrics.elapsedTime : metrics.steps);

const numbers = (points: readonly { readonly x: unknown; readonly y: unknown }[]): Line =>
  points.filter((point): point is Line[number] => typeof point.x === 'number' && typeof point.y === 'number');
