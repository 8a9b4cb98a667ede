/** Scales the layout of a network to a rectangle, with its cables as polylines. */
import type { NetworkPlot } from '../../api/network-picture.ts';
import type { Rectangle } from '../drawing/shape.ts';
import { bendsOf, pointOn } from './cable-paths.ts';
import { boundsOf, type Point } from './layout/points.ts';

export interface FittedNetwork {
  readonly points: readonly Point[];
  readonly cables: readonly (readonly Point[])[];
  /** The line of a cable, and its arrowhead if it is one-way. */
  linesOf(cable: number): readonly (readonly Point[])[];
  /** px between neighbors. */
  readonly scale: number;
  /** px of the rectangle that are used. */
  readonly height: number;
}

/** Room for vertices and curves, in distances between neighbors. */
const MARGIN = 0.55;
/** `share` of the way along a cable, off the middle where cables cross; `length` in px at most. */
const ARROW = { share: 0.72, length: 6 } as const;

/** The network is centered at the top of `box`. A curve has `nSegments`. */
export function fitNetwork(
  { points: layout, ends, directions }: Pick<NetworkPlot, 'points' | 'ends' | 'directions'>,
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
  const bends = bendsOf(layout, ends);
  const along = (cable: number, share: number): Point =>
    fit(pointOn(layout[ends[2 * cable]], layout[ends[2 * cable + 1]], bends[cable], share));
  const cables = bends.map((bend, cable) => {
    const n = bend ? nSegments : 1;
    return Array.from({ length: n + 1 }, (_, i) => along(cable, i / n));
  });
  const linesOf: FittedNetwork['linesOf'] = (cable) => {
    const direction = directions?.[cable];
    if (!direction) return [cables[cable]];
    const tip = direction > 0 ? ARROW.share : 1 - ARROW.share;
    const length = Math.min(ARROW.length, scale / 3);
    return [cables[cable], arrowhead(along(cable, tip - 0.01 * direction), along(cable, tip), length)];
  };
  return { points: layout.map(fit), cables, linesOf, scale, height: scale * height };
}

function arrowhead(from: Point, tip: Point, length: number): readonly Point[] {
  const backwards = Math.atan2(from[1] - tip[1], from[0] - tip[0]);
  const end = (angle: number): Point => [tip[0] + length * Math.cos(angle), tip[1] + length * Math.sin(angle)];
  return [end(backwards - Math.PI / 7), tip, end(backwards + Math.PI / 7)];
}
