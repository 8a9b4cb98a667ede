/** Turns the limits of the axes into the ranges that a plot draws. An end without a limit follows the visible points. */
import type { ChartModelAxis, SeriesChartModel } from '../../api/report.ts';
import { compareWithinRounding } from '../../base/numbers/rounding.ts';
import { drawnAxes } from './drawn-axes.ts';
import { startsAtZero } from './starts-at-zero.ts';

/** Fraction of a range that is added at an end without a limit, so that markers there stay whole. */
const MARGIN = 0.03;

export function widened(
  from: number,
  to: number,
  scale: ChartModelAxis['scale'],
  margin = MARGIN,
): readonly [number, number] {
  if (scale === 'log') return [from * (from / to) ** margin, to * (to / from) ** margin];
  return [from - margin * (to - from), to + margin * (to - from)];
}

/** A zoom takes precedence. */
export function withinLimits(model: SeriesChartModel): SeriesChartModel {
  if (!model.x.limits && !model.y.limits) return model;
  const { xs, groups } = drawnAxes(model);
  const x = groups || !model.x.limits ? model.x : ranged(model.x, xs);
  const { positionOf } = drawnAxes({ ...model, x });
  const isVisible = (at: number | string): boolean =>
    !x.range || (positionOf(Number(at)) >= x.range[0] && positionOf(Number(at)) <= x.range[1]);
  const series = model.series.map((one) => ({ ...one, points: one.points.filter((point) => isVisible(point.x)) }));
  const { ys } = drawnAxes({ ...model, series });
  return { ...model, x, y: ranged(model.y, startsAtZero(model) ? [0, ...ys] : ys, MARGIN) };
}

function ranged(axis: ChartModelAxis, values: readonly number[], margin = 0): ChartModelAxis {
  if (axis.range) return axis;
  const isLog = axis.scale === 'log';
  const fits = (value: number | undefined): value is number => value !== undefined && (!isLog || value > 0);
  const { min, max } = axis.limits ?? {};
  const drawable = values.filter(fits);
  const from = fits(min) ? min : drawable.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const to = fits(max) ? max : drawable.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY);
  if (compareWithinRounding(from, to) < 0) {
    const [low, high] = widened(from, to, axis.scale, margin);
    return { ...axis, range: [fits(min) || from === 0 ? from : low, fits(max) ? to : high] };
  }
  // All points are on or beyond the only limit.
  if (fits(min)) return { ...axis, range: [min, isLog ? 10 * min : min + (Math.abs(min) || 1)] };
  return fits(max) ? { ...axis, range: [isLog ? max / 10 : max - (Math.abs(max) || 1), max] } : axis;
}
