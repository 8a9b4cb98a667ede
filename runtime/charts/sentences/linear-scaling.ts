/** The sentence of a scaling plot, whose reference line is y = x: up to where each series follows that line. */
import type { ChartSeries, SeriesChartModel } from '../../api/report.ts';
import { andList } from '../../base/text/and-list.ts';
import { formatNumber } from '../../base/units/format.ts';
import { quoted } from './words.ts';

/** A series scales linearly while it reaches this fraction of the reference line. */
const MIN_EFFICIENCY = 0.8;
/** A sentence about more series is hard to read. */
const MAX_SERIES = 4;

const isIdentity = ({ role, points }: ChartSeries): boolean =>
  role === 'reference' && points.length > 1 && points.every(({ x, y }) => x === y);

/** `undefined` unless the chart is a scaling plot in which every series begins on the reference line. */
export function linearScaling(
  { x, y, kind, series: all }: SeriesChartModel,
  series: readonly ChartSeries[],
): string | undefined {
  if (kind !== 'line' || x.unit !== '' || y.unit !== '' || series.length === 0 || series.length > MAX_SERIES)
    return undefined;
  if (!all.some(isIdentity)) return undefined;
  const places = [...new Set(series.flatMap(({ points }) => points.map((point) => Number(point.x))))].sort(
    (a, b) => a - b,
  );
  const limits = series.map(({ points }) => {
    // A point without a value ends the range too.
    const end = places.findIndex(
      (place) => !points.some((point) => point.x === place && point.y >= MIN_EFFICIENCY * place),
    );
    return end < 0 ? places[places.length - 1] : places[end - 1];
  });
  if (limits.some((limit) => limit === undefined)) return undefined;
  const ranges = series.map(
    ({ name }, i) => `${formatNumber(limits[i])}${series.length > 1 ? ` for ${quoted(name)}` : ''}`,
  );
  return `The ${y.label} is at least ${100 * MIN_EFFICIENCY} % of linear up to ${x.label} = ${andList(ranges)}.`;
}
