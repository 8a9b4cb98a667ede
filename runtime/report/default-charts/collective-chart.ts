/** The default chart of a collective or of a step of a workload: its time, or its bandwidth over the size. */
import { isOperation } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import type { ChartModel, ReportColumn, SeriesChartModel } from '../../api/report.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { type FinishedPoint, meanOf } from '../results/finished-points.ts';
import type { Results } from '../results/results.ts';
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
  if (!mainAxis(experiment, results)) return againstBound(points[0]);
  return chartOverAxes(collectiveMetric(experiment, results), experiment, results);
}

/** What the default chart draws, and the answer compares. */
export function collectiveMetric(experiment: Experiment, results: Results): ReportColumn {
  const { run } = experiment;
  const x = mainAxis(experiment, results);
  const isOverSize = isOperation('allreduce', run) && x?.unit === 'B' && namesIn(run.size).has(x.name);
  return isOverSize ? { name: 'busBandwidth', unit: 'B/s' } : { name: 'time', unit: 's' };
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
