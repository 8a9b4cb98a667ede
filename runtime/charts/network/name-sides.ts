/** Chooses the side of each vertex on which its name covers no cable and no other vertex. */
import { neighboursOf } from './layout/graph.ts';
import type { Point } from './layout/points.ts';

/** Directions in the order of preference: below, above, right, left. */
const SIDES: readonly Point[] = [
  [0, 1],
  [0, -1],
  [1, 0],
  [-1, 0],
];
/**
 * Cosines of the angles to a cable that are too small. A name is wider than high, so it needs more room above and
 * below.
 */
const TOO_NEAR = { upright: Math.cos((60 * Math.PI) / 180), level: Math.cos((22 * Math.PI) / 180) } as const;

/** If more ranks have a cable on every side, their names would hide the network. */
const MAX_ENCLOSED_RANKS = 8;

/** One direction per vertex; below if every side has a cable. `undefined` for the ranks of a dense network. */
export function nameSides(
  points: readonly Point[],
  ends: readonly number[],
  nRanks: number,
): readonly (Point | undefined)[] {
  const occupied = new Set(points.map(String));
  const sides = neighboursOf({ n: points.length, ends }).map((near, vertex) => {
    const [x, y] = points[vertex];
    const isFree = ([right, down]: Point): boolean =>
      !occupied.has(String([x + right, y + down])) &&
      near.every((other) => {
        const [dx, dy] = [points[other][0] - x, points[other][1] - y];
        return (dx * right + dy * down) / Math.hypot(dx, dy) < (right === 0 ? TOO_NEAR.upright : TOO_NEAR.level);
      });
    return SIDES.find(isFree);
  });
  const isDense = sides.slice(0, nRanks).filter((side) => !side).length > MAX_ENCLOSED_RANKS;
  return sides.map((side, vertex) => (isDense && vertex < nRanks ? undefined : (side ?? SIDES[0])));
}
