/** Scales the layout of a network to a rectangle, with its cables as polylines. */
import type { Rectangle } from '../drawing/shape.ts';
import { bendsOf, pointOn } from './cable-paths.ts';
import { boundsOf, type Point } from './layout/points.ts';

export interface FittedNetwork {
  readonly points: readonly Point[];
  readonly cables: readonly (readonly Point[])[];
  /** px between neighbors. */
  readonly scale: number;
  /** px of the rectangle that are used. */
  readonly height: number;
}

/** Room for vertices and curves, in distances between neighbors. */
const MARGIN = 0.55;

/** The network is centered at the top of `box`. A curve has `nSegments`. */
export function fitNetwork(
  layout: readonly Point[],
  ends: readonly number[],
  box: Rectangle,
  nSegments = 12,
): FittedNetwork {
  const [left, top, right, bottom] = boundsOf(layout);
  const height = bottom - top + 2 * MARGIN;
  const scale = Math.min(box.width / (right - left + 2 * MARGIN), box.height / height);
  const fit = ([x, y]: Point): Point => [
    box.x + box.width / 2 + scale * (x - (left + right) / 2),
    box.y + scale * (y - top + MARGIN),
  ];
  const cables = bendsOf(layout, ends).map((bend, cable) => {
    const n = bend ? nSegments : 1;
    return Array.from({ length: n + 1 }, (_, i) =>
      fit(pointOn(layout[ends[2 * cable]], layout[ends[2 * cable + 1]], bend, i / n)),
    );
  });
  return { points: layout.map(fit), cables, scale, height: scale * height };
}
