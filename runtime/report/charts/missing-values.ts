/** Points of a sweep without a value. A line across them would suggest one. */
import type { Sample, SampleGroup } from '../../api/chart.ts';
import type { ChartPoint } from '../../api/report.ts';

/** `points` ascend in x. */
export function withGaps(points: readonly ChartPoint[], samples: readonly Sample[]): readonly ChartPoint[] {
  const missing = samples.flatMap(({ values: { x, y } }) => (typeof x === 'number' && y === null ? [x] : []));
  if (missing.length === 0) return points;
  const hasGap = (from: ChartPoint, to: ChartPoint): boolean =>
    missing.some((x) => Number(from.x) < x && x < Number(to.x));
  return points.map((point, i) => (i > 0 && hasGap(points[i - 1], point) ? { ...point, followsGap: true } : point));
}

/** Runs that have diverged, failed or missed their target have notes of their own. */
export const countMissing = (groups: readonly SampleGroup[]): number =>
  groups
    .flatMap(({ samples }) => samples)
    .filter(({ values, outcome, isUnreached }) => !outcome && !isUnreached && (values.x === null || values.y === null))
    .length;
