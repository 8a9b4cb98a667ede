/** Writes the names of switches beside them in the drawing of a network. */

import type { NetworkPlot } from '../../api/network-picture.ts';
import type { Plot } from '../drawing/plot.ts';
import { type Point, type Rectangle, rectangle, type Shape } from '../drawing/shape.ts';
import { nameSides } from './name-sides.ts';

/** More names would hide the cables. */
const MAX_NAMES = 32;
/** px from the center of a switch to its name. */
const DISTANCE = 8;

const overlap = (a: Rectangle, b: Rectangle): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** Omits names that would cover a vertex or another name. `points` and `plotWidth` are in px. */
export function switchLabels(
  { nRanks, ends, points: layout, switchNames = [] }: NetworkPlot,
  points: readonly Point[],
  plotWidth: number,
  { measure, line }: Pick<Plot, 'measure' | 'line'>,
): readonly Shape[] {
  if (switchNames.length === 0 || switchNames.length > MAX_NAMES) return [];
  const sides = nameSides(layout, ends, nRanks);
  const taken = points.map(([x, y]): Rectangle => ({ x, y, width: 0, height: 0 }));
  return switchNames.flatMap((text, index): Shape[] => {
    const [x, y] = points[nRanks + index];
    const width = measure(text) + 4;
    const [right, down] = sides[nRanks + index] ?? [0, 1];
    const at: Point = [x + right * (DISTANCE + width / 2), y + down * (DISTANCE + line / 2)];
    const box = { x: at[0] - width / 2, y: at[1] - line / 2, width, height: line };
    if (box.x < 0 || box.x + width > plotWidth || taken.some((other) => overlap(box, other))) return [];
    taken.push(box);
    return [
      { lines: [rectangle(box)], isClosed: true, fill: { ink: 'background', opacity: 0.7 } },
      { text, at, ink: 'text', align: 'middle', baseline: 'middle' },
    ];
  });
}
