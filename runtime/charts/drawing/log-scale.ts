/**
 * Values without a logarithm. A chart model keeps them. Its drawings put 0 at the lower edge of a logarithmic axis, and
 * leave a gap for a negative value.
 */

import type { ChartModelAxis, ChartPoint, SeriesChartModel } from '../../api/report.ts';
import { extent } from '../../base/numbers/extent.ts';
import { equalWithinRounding } from '../../base/numbers/rounding.ts';
import type { ZeroEdge } from '../../base/units/axis-ticks.ts';

type Axes = Pick<SeriesChartModel, 'kind' | 'x' | 'y'>;

export const isOmitted = (value: number | string, { scale }: Pick<ChartModelAxis, 'scale'>): boolean =>
  scale === 'log' && typeof value === 'number' && value < 0;

/** Bars have no scale on x. */
export const isDrawn = (point: ChartPoint, { kind, x, y }: Axes): boolean =>
  (kind === 'bar' || !isOmitted(point.x, x)) && !isOmitted(point.y, y);

/** The parts of a line between its gaps. */
export function segmentsOf(points: readonly ChartPoint[], axes: Axes): readonly (readonly ChartPoint[])[] {
  const segments: ChartPoint[][] = [[]];
  for (const point of points) {
    if (point.followsGap) segments.push([]);
    if (isDrawn(point, axes)) segments[segments.length - 1].push(point);
    else segments.push([]);
  }
  return segments.filter((segment) => segment.length > 0);
}

/** 0 lies below the smallest positive value by this factor, or by this fraction of all decades if that is more. */
const BELOW_LEAST = { factor: 3, share: 0.12 } as const;

/** Where 0 lies on a logarithmic axis that shows these values. */
export function zeroEdge(values: readonly number[]): ZeroEdge {
  const [least, most] = extent(values.filter((value) => value > 0));
  if (least > most) return { at: 1, least };
  const factor = Math.max(BELOW_LEAST.factor, most ** BELOW_LEAST.share / least ** BELOW_LEAST.share);
  return { at: Math.max(Number.MIN_VALUE, least / factor), least };
}

/**
 * The positions that a logarithmic axis includes beyond its values, lowest first. Bars begin where 0 would be drawn, so
 * that the shortest is visible. A single value needs a range for its ticks.
 */
export function logEnds(min: number, max: number, hasBars: boolean): readonly number[] {
  if (hasBars) return [zeroEdge([min, max]).at];
  return equalWithinRounding(min, max) ? [min / 2, 2 * max].filter((end) => end > 0 && Number.isFinite(end)) : [];
}
