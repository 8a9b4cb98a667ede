/** Computes contour lines of values on a grid by marching squares (d3-contour), in the coordinates of the axes. */

import { contours } from 'd3-contour';
import type { ChartModelAxis, ContourModel } from '../../../api/report.ts';
import type { Field } from '../../../api/run.ts';
import { equalWithinRounding } from '../../../charts/index.ts';

export interface HeightGrid {
  /** Coordinates of the columns and rows, ascending. */
  readonly xs: readonly number[];
  readonly ys: readonly number[];
  /** `values[row][column]` */
  readonly values: readonly (readonly (number | null)[])[];
}

/** On a logarithmic scale, 0 is placed below the smallest positive value by this factor. */
const ZERO_BELOW = 3;

/** `count` levels between the lowest and the highest value, evenly spaced on the scale of `value`. */
export function contourModel({ xs, ys, values }: HeightGrid, value: ChartModelAxis, nLevels: number): ContourModel {
  const isLog = value.scale === 'log';
  const known = values
    .flat()
    .filter((height): height is number => Number.isFinite(height) && (!isLog || Number(height) > 0));
  const least = known.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const most = known.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY);
  const hasZeros = isLog && values.flat().includes(0);
  const isConstant = equalWithinRounding(least, most);
  if (known.length === 0 || (isConstant && !hasZeros)) return { value, levels: [] };
  const place = (height: number | null): number => {
    if (height === null) return Number.NaN;
    // On a logarithmic scale, 0 lies below all levels, and a negative value is a gap.
    return isLog ? Math.log(height === 0 ? least / ZERO_BELOW : height) : height;
  };
  const heights = values.flat().map(place);
  const [low, high] = [place(least), place(most)];
  // With zeros, the first level separates them from the smallest positive value.
  const first = hasZeros ? 0 : 1;
  const thresholds = Array.from(
    { length: isConstant ? 1 : nLevels },
    (_, k) => low + ((high - low) * (k + first)) / (nLevels + first),
  );
  const march = contours().size([xs.length, ys.length]).smooth(true);
  const levels = thresholds.map((threshold) => {
    const { coordinates } = march.contour(heights, threshold);
    return {
      level: isLog ? Math.exp(threshold) : threshold,
      rings: coordinates.flat().map((ring) => ring.map(([column, row]) => [at(xs, column), at(ys, row)] as const)),
    };
  });
  return { value, levels: levels.filter(({ rings }) => rings.length > 0) };
}

export function contoursOfField(
  { label, x, y, values }: Field,
  scale: ChartModelAxis['scale'],
  nLevels: number,
): ContourModel {
  const grid = { xs: evenPlaces(x, values[0]?.length ?? 0), ys: evenPlaces(y, values.length), values };
  return contourModel(grid, { label, unit: '', scale }, nLevels);
}

function evenPlaces([from, to]: readonly [number, number], n: number): number[] {
  return Array.from({ length: n }, (_, i) => (n === 1 ? from : from + ((to - from) * i) / (n - 1)));
}

/**
 * Converts the coordinates of d3-contour, in which the value of the first cell is at 0.5. Positions beyond the ends are
 * moved to the ends.
 */
function at(places: readonly number[], cell: number): number {
  const index = Math.min(places.length - 1, Math.max(0, cell - 0.5));
  const before = Math.min(places.length - 2, Math.floor(index));
  const share = index - before;
  return places.length === 1 ? places[0] : places[before] + (places[before + 1] - places[before]) * share;
}
