/** Compares the curves of trainings: which reaches a level first, or ends best. Their samples are never counted. */
import type { ChartModelAxis, ChartPoint, ChartSeries, SeriesChartModel } from '../../api/report.ts';
import { formatQuantity, shownUnit } from '../../base/units/format.ts';
import type { Goal } from '../drawing/metric-goal.ts';
import { areEqual, leaders, quoted, ranked } from './ranking.ts';

/** A curve stays at a level if it does not fall behind it by more than this fraction. */
const STAYS = 0.1;

/** A level that runs reach: `a loss of 0.4`. Answers that name a level of one metric say the same. */
export const levelText = (metric: string, value: string): string =>
  `${/^[aeio]/.test(metric) ? 'an' : 'a'} ${metric} of ${value}`;

/**
 * `localSgd reaches a loss of 0.4 first, after 31 s; sgd needs 2.8 times as long`. The level is the best that all have
 * reached. If the first only touches it, the last values are compared instead.
 */
export function firstToReach(
  { x, y }: SeriesChartModel,
  series: readonly ChartSeries[],
  goal: Goal,
): string | undefined {
  if (series.length < 2 || !series.every(({ points }) => points.every((point) => typeof point.x === 'number')))
    return undefined;
  const sign = goal === 'low' ? 1 : -1;
  const cost = (point: ChartPoint): number => sign * point.y;
  const lowest = series.map(({ points }) =>
    points.reduce((least, point) => Math.min(least, cost(point)), Number.POSITIVE_INFINITY),
  );
  const target = roundedUp(lowest.reduce((a, b) => Math.max(a, b)));
  const [first, next] = series
    .map((curve) => ({ ...curve, time: Number(curve.points.find((point) => cost(point) <= target)?.x) }))
    .sort((a, b) => a.time - b.time);
  // All of them begin there.
  if (first.time === 0 || areEqual(first.time, next.time)) return undefined;
  const lastAbove = first.points.findLastIndex((point) => cost(point) > target + STAYS * Math.abs(target));
  const staysFrom = first.points[lastAbove + 1]?.x;
  if (staysFrom === undefined || Number(staysFrom) >= next.time) return bestAtEnd(y, series, goal);
  const counted = x.label === 'step' ? ' steps' : x.label === 'epochs' ? ' epochs' : ` of ${x.label}`;
  const after = `${formatQuantity(first.time, shownUnit(x))}${x.unit === '' ? counted : ''}`;
  const ratio = `${formatQuantity(next.time / first.time, '', 3)} times as ${/bytes/.test(x.label) ? 'much' : 'long'}`;
  const level = levelText(y.label, formatQuantity(sign * target, shownUnit(y)));
  return `${quoted(first.name)} reaches ${level} first, after ${after}; ${quoted(next.name)} needs ${ratio}.`;
}

/** To three significant digits, so that the printed level is one that all curves reach. */
function roundedUp(value: number): number {
  const nearest = Number(value.toPrecision(3));
  if (nearest >= value) return nearest;
  return Number((nearest + 10 ** (Math.floor(Math.log10(Math.abs(value))) - 2)).toPrecision(3));
}

/** `sgd ends with the lowest loss, 0.008; adam has 0.02`. */
function bestAtEnd(y: ChartModelAxis, series: readonly ChartSeries[], goal: Goal): string {
  const ends = series.map(({ name, points }) => ({ name, point: points[points.length - 1] }));
  const [best, tied] = leaders(ends, goal);
  const next = tied ?? ranked(ends, goal)[1];
  const [value, other] = [best, next].map(({ point }) => formatQuantity(point.y, shownUnit(y), 3));
  if (tied)
    return `${quoted(best.name)} and ${quoted(next.name)} do not differ clearly in their last ${y.label}: ${value} and ${other}.`;
  return `${quoted(best.name)} ends with the ${goal}est ${y.label}, ${value}; ${quoted(next.name)} has ${other}.`;
}
