/** The default charts of the metrics that bodies define: each over the steps, with the range of the workers. */
import type { Experiment } from '../../api/plan.ts';
import type { ChartPoint, SeriesChartModel } from '../../api/report.ts';
import { type Course, rangeNames } from '../../api/training.ts';
import { scaleFor } from '../../charts/build/series.ts';
import type { FinishedPoint } from '../finished-points.ts';
import type { Results } from '../results.ts';
import { MOST_LINES } from './draws-courses.ts';

export function measureCharts(
  { measures = [] }: Experiment,
  results: Results,
  points: readonly FinishedPoint[],
): readonly SeriesChartModel[] {
  if (points.length > MOST_LINES) return [];
  return measures.flatMap((name): SeriesChartModel[] => {
    const series = points
      .map(({ point, runs: [run] }) => ({
        name: results.describePoint(point) || name,
        points: pointsOf(run.trace ?? run.course, name),
      }))
      .filter((line) => line.points.length > 0);
    const all = series.flatMap((line) => line.points);
    if (all.length === 0) return [];
    const title = `${name} over steps${all.some(({ low }) => low !== undefined) ? ', mean and range of the workers' : ''}`;
    const y = { label: name, unit: '', scale: scaleFor(all.map((point) => point.low ?? point.y)) };
    return [{ kind: 'line', title, x: { label: 'step', unit: '', scale: 'linear' }, y, series, isDefault: true }];
  });
}

function pointsOf(course: Course | undefined, name: string): readonly ChartPoint[] {
  if (!course || !Object.hasOwn(course.values, name)) return [];
  return course.values[name].flatMap((y, k) => {
    const [low, high] = rangeNames(name).map((end) => course.values[end]?.[k]);
    const range = typeof low === 'number' && typeof high === 'number' && { low, high };
    return y === null ? [] : [{ x: course.steps[k], y, ...range }];
  });
}
