/** The default chart of a collective or of a step of a workload: its time, or its bandwidth over the size. */
import { isOperation } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import type { ChartModel, SeriesChartModel } from '../../api/report.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { type FinishedPoint, meanOf } from '../finished-points.ts';
import type { Results } from '../results.ts';
import { chartOverAxes, mainAxis } from './over-axes.ts';
import { type Stack, stackedChart } from './stacked-chart.ts';

const STEP: Stack = {
  title: 'Step time breakdown',
  y: { label: 'stepTime', unit: 's' },
  parts: { computeTime: 'compute', exposedTime: 'exposed communication' },
  total: (point) => meanOf(point, 'stepTime'),
};

export function stepCharts(
  experiment: Experiment,
  results: Results,
  points: readonly FinishedPoint[],
): readonly ChartModel[] {
  if (!mainAxis(experiment, results)) return [stackedChart(STEP, points, [''])];
  return chartOverAxes({ name: 'stepTime', unit: 's' }, experiment, results);
}

export function collectiveCharts(
  experiment: Experiment,
  results: Results,
  points: readonly FinishedPoint[],
): readonly ChartModel[] {
  const { run } = experiment;
  const x = mainAxis(experiment, results);
  if (!x) return againstBound(points[0]);
  const isOverSize = isOperation('allreduce', run) && namesIn(run.size).has(x.name) && x.unit === 'B';
  const y = isOverSize ? { name: 'busBandwidth', unit: 'B/s' } : { name: 'time', unit: 's' };
  return chartOverAxes(y, experiment, results);
}

/** A single time is compared with the least that the network allows. */
function againstBound(point: FinishedPoint): readonly SeriesChartModel[] {
  if (!meanOf(point, 'timeLowerBound')) return [];
  const stack: Stack = {
    title: 'Time and its lower bound',
    y: { label: 'time', unit: 's' },
    parts: { time: 'time' },
    total: () => meanOf(point, 'time'),
    limit: { metric: 'timeLowerBound', name: 'lower bound' },
  };
  return [stackedChart(stack, [point], [''])];
}
