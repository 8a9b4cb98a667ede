/** Smooths noisy curves with a debiased exponential moving average, as TensorBoard does. */
import type { ChartModel, ChartPoint, ChartSeries } from '../../api/report.ts';
import { isCurveChart } from './is-curve.ts';

/** `weight` is from 0 to below 1. The raw curves of the series that are not `hidden` stay, in pale colours. */
export function smoothed(chart: ChartModel, weight: number, hidden: ReadonlySet<string>): ChartModel {
  if (weight === 0 || !isCurveChart(chart)) return chart;
  const raw = chart.series.flatMap((one, like): ChartSeries[] =>
    one.role || hidden.has(one.name)
      ? []
      : [
          {
            ...one,
            name: 'raw',
            role: 'earlier',
            earlierName: one.name,
            like,
            points: one.points.map(({ x, y }) => ({ x, y })),
          },
        ],
  );
  const series = chart.series.map((one) =>
    one.role && one.role !== 'earlier'
      ? one
      : { ...one, points: smoothedPoints(one.points, weight, chart.y.scale === 'log') },
  );
  return { ...chart, title: `${chart.title}, smoothing ${weight}`, series: [...series, ...raw] };
}

function smoothedPoints(points: readonly ChartPoint[], weight: number, isLog: boolean): readonly ChartPoint[] {
  const nextY = createAverage(weight, isLog);
  const nextLow = createAverage(weight, isLog);
  const nextHigh = createAverage(weight, isLog);
  return points.map(({ x, y, low, high }) => {
    const band = { low: nextLow(low ?? y), high: nextHigh(high ?? y) };
    return { x, y: nextY(y), ...(low !== undefined && band) };
  });
}

/** On a logarithmic axis it averages logarithms, or the large first values would hide all others. */
function createAverage(weight: number, isLog: boolean): (value: number) => number {
  let sum = 0;
  let total = 0;
  return (value) => {
    if (isLog && value <= 0) return value;
    sum = weight * sum + (isLog ? Math.log(value) : value);
    total = weight * total + 1;
    return isLog ? Math.exp(sum / total) : sum / total;
  };
}
