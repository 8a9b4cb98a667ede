/** Places switches around ranks that have fixed positions: a switch of a row to its right, a switch of a column below it. */
import { boundsOf, type Point } from './points.ts';

/** Vertices are at least this far apart. */
const CLEARANCE = 0.6;

/** `levels`: the distance of each vertex to the nearest rank. */
export function placeGridSwitches(
  ranks: readonly Point[],
  neighbours: readonly (readonly number[])[],
  levels: readonly number[],
): readonly Point[] {
  const points = [...ranks];
  const [left, top, right, bottom] = boundsOf(ranks);
  const isTaken = ([x, y]: Point): boolean =>
    points.some(([u, v]) => Math.abs(u - x) < CLEARANCE && Math.hypot(u - x, v - y) < CLEARANCE);
  const firstFree = ([x, y]: Point, [dx, dy]: Point): Point => {
    let steps = 0;
    while (isTaken([x + steps * dx, y + steps * dy])) steps++;
    return [x + steps * dx, y + steps * dy];
  };
  const place = (below: readonly Point[]): Point => {
    const [x0, y0, x1, y1] = boundsOf(below);
    const x = (x0 + x1) / 2;
    const y = (y0 + y1) / 2;
    if (x0 > right || (y0 === y1 && x0 < x1 && y0 <= bottom)) return firstFree([Math.max(right, x1) + 1.2, y], [1, 0]);
    if (y0 > bottom || (x0 === x1 && y0 < y1)) return firstFree([x, Math.max(bottom, y1) + 1.2], [0, 1]);
    const betweenRanks: Point = [left + Math.floor(x - left) + 0.5, top + Math.floor(y - top) + 0.5];
    return isTaken([x, y]) ? firstFree(betweenRanks, [1, 0]) : [x, y];
  };
  const switches = [...levels.keys()].slice(ranks.length).sort((a, b) => levels[a] - levels[b]);
  for (const vertex of switches) {
    points[vertex] = place(
      neighbours[vertex].filter((near) => levels[near] < levels[vertex]).map((near) => points[near]),
    );
  }
  return points;
}
