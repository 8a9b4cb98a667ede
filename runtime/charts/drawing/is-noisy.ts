/** Whether a moving average would make the curves of a chart easier to read. */
import type { ChartModel, ChartPoint } from '../../api/report.ts';
import { isCurveChart } from './is-curve.ts';

/** A smooth curve can still have a minimum and a maximum. */
const MAX_TURNS = 2;

export const isNoisy = (chart: ChartModel): boolean =>
  isCurveChart(chart) && chart.series.some(({ points, role }) => !role && countTurns(points) > MAX_TURNS);

function countTurns(points: readonly ChartPoint[]): number {
  const slopes = points
    .slice(1)
    .map(({ y }, i) => Math.sign(y - points[i].y))
    .filter(Boolean);
  return slopes.filter((slope, i) => i > 0 && slope !== slopes[i - 1]).length;
}
