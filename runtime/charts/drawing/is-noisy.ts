/** Whether a moving average would make the curves of a chart easier to read. */
import type { ChartModel } from '../../api/report.ts';
import { extent } from '../../base/numbers/extent.ts';
import { isCurveChart } from './is-curve.ts';

/** A smooth curve can still have a minimum and a maximum. */
const MAX_TURNS = 2;
/** Steps below this fraction of a curve's height are not visible. */
const MIN_STEP = 0.005;

export function isNoisy(chart: ChartModel): boolean {
  if (!isCurveChart(chart)) return false;
  const heightOf = chart.y.scale === 'log' ? Math.log : Number;
  return chart.series.some(
    ({ points, role }) => !role && countTurns(points.map(({ y }) => heightOf(y)).filter(Number.isFinite)) > MAX_TURNS,
  );
}

function countTurns(heights: readonly number[]): number {
  const [low, high] = extent(heights);
  const steps = heights
    .slice(1)
    .map((height, i) => height - heights[i])
    .filter((step) => Math.abs(step) > MIN_STEP * (high - low));
  return steps.filter((step, i) => i > 0 && step * steps[i - 1] < 0).length;
}
