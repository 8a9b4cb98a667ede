/** Recognizes a coupled line whose rows vary a baseline, such as SGD, local SGD, and SGD with top-k. They form no grid. */

import type { ExperimentGrid } from '../../base/expr/grid.ts';
import { axisValueAt } from '../results/results.ts';

/**
 * Returns the axes whose values occur in the row of a point only, and so suffice to name it. `undefined` unless the
 * `axes` are kinds or texts of one line, and all its rows but one have such a value.
 */
export function ownAxesOfRows(
  axes: readonly string[],
  grid: ExperimentGrid,
): ((point: number) => readonly string[]) | undefined {
  const isNamed = (axis: string): boolean =>
    grid.valuesOf(axis).every((value) => typeof value !== 'number' && typeof value !== 'boolean');
  if (axes.length < 2 || !axes.every(isNamed)) return undefined;
  const keyOf = grid.keyBy(axes);
  const rows = new Map(Array.from({ length: grid.nPoints }, (_, point) => [keyOf(point), point]));
  const valueKey = (point: number, axis: string): string => `${axis} ${axisValueAt(grid, point, axis)}`;
  const counts = new Map<string, number>();
  for (const key of [...rows.values()].flatMap((point) => axes.map((axis) => valueKey(point, axis))))
    counts.set(key, (counts.get(key) ?? 0) + 1);
  const ownAxes = (point: number): readonly string[] => axes.filter((axis) => counts.get(valueKey(point, axis)) === 1);
  return [...rows.values()].filter((point) => ownAxes(point).length === 0).length <= 1 ? ownAxes : undefined;
}
