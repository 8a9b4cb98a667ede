/** Adds a straight or curved cable to a path of the canvas. */
import type { Bend } from '../../runtime/charts/network/cable-paths.ts';
import type { Point } from '../../runtime/charts/network/layout/points.ts';

export function addCable(path: Path2D, from: Point, to: Point, bend: Bend): void {
  path.moveTo(from[0], from[1]);
  if (bend) path.quadraticCurveTo(bend[0], bend[1], to[0], to[1]);
  else path.lineTo(to[0], to[1]);
}
