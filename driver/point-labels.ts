/** Names the points of a sweep by their axis values, and lists them for `--point`. */
import type { AxisValue } from '../runtime/api/run.ts';
import { printOnAxis } from '../runtime/base/expr/axis-values.ts';
import type { Expansion } from '../runtime/operations/expand.ts';
import type { AxisText } from '../runtime/report/explanation/comparison-text.ts';

const MAX_LISTED = 20;

export interface NumberedPoints extends Pick<Expansion, 'axes' | 'nPoints'> {
  axesAt(point: number): Readonly<Record<string, AxisValue>>;
}

export function axisTexts({ axes, axesAt }: NumberedPoints, point: number): readonly AxisText[] {
  const values = axesAt(point);
  return axes.map((axis) => ({
    name: axis.name,
    text: printOnAxis(values[axis.name], axis),
    standsAlone: typeof values[axis.name] === 'string',
  }));
}

export const labelOf = (points: NumberedPoints, point: number): string =>
  axisTexts(points, point)
    .map(({ name, text }) => `${name} = ${text}`)
    .join(', ');

/** One line for each of the first points, each after a line break. `among` has their numbers. */
export function listPoints(points: NumberedPoints, among = [...Array(points.nPoints).keys()]): string {
  const lines = among.slice(0, MAX_LISTED).map((point) => `\n  --point ${point}  ${labelOf(points, point)}`);
  return lines.join('') + (among.length > MAX_LISTED ? '\n  ...' : '');
}
