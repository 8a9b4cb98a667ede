/**
 * Names points by what distinguishes them. Answers and legends use the same names.
 *
 * Arguments that all values of a kind share are left out. In a coupled `vary`, one axis that differs in every row names
 * the rows: the `series` of a chart, or else a text, or else a kind. Variations of a baseline are named by what only
 * they have: `sgd, uncompressed`, `localSgd` and `topK`.
 */

import { toAxisValue } from '../../base/expr/axis-values.ts';
import { chartPlace } from '../../charts/build/series.ts';
import { shortLabels, valueHeadings } from '../../charts/drawing/short-labels.ts';
import { countCombinations } from '../charts/chart-groups.ts';
import { namingAxes } from '../results/finished-points.ts';
import { axisValueAt, type Results } from '../results/results.ts';
import { ownAxesOfRows } from './variations.ts';

/** A name lists at most this many numbers of a coupled line, if one of them identifies the row. */
const MAX_NUMBERS = 2;

/** A text that names each row of a coupled line stands for its other axes. */
export function shownAxes(results: Results, axes: readonly string[]): readonly string[] {
  const { grid } = results;
  const naming = namingAxes(results);
  return axes.filter((axis) => {
    const line = grid.companions(axis).filter((other) => axes.includes(other));
    if (!naming.has(axis)) return !line.some((other) => naming.has(other));
    const isKey = (key: string): boolean => grid.valuesOf(key).length === countCombinations(grid, line);
    const isLong =
      line.length > MAX_NUMBERS && line.every((other) => isNumeric(other, results)) && !grid.isSearched(axis);
    return !isLong || (line.find(isKey) ?? axis) === axis;
  });
}

export const isNumeric = (axis: string, { grid }: Results): boolean =>
  grid.valuesOf(axis).every((value) => typeof value === 'number');

/** Whether a name alone would not tell its axis, as `ring` for a topology and an algorithm. */
function shareNames(axes: readonly string[], { grid }: Results): boolean {
  if (axes.length < 2) return false;
  const names = axes.flatMap((axis) => shortLabels(grid.valuesOf(axis).map((value) => String(toAxisValue(value)))));
  return new Set(names).size < names.length;
}

/** The names of some points among all points of the experiment. */
export function namesOfPoints(points: readonly { readonly point: number }[], results: Results): readonly string[] {
  const nameOf = createNames(
    results,
    results.grid.axes.map(({ name }) => name),
  );
  return points.map(({ point }) => nameOf(point));
}

/** Each axis is shortened by itself, so that a name does not depend on which other points are mentioned. */
export function createNames(results: Results, axes: readonly string[]): (point: number) => string {
  const { grid } = results;
  const shown = shownAxes(results, axes);
  const varied = grid.axes.filter(({ name }) => grid.valuesOf(name).length > 1);
  const named = varied.filter(({ name }) => shown.includes(name));
  const parts = named.map((axis): ((point: number) => string) => {
    const { name, unit } = axis;
    const placeAt = (point: number): number | string => chartPlace(axisValueAt(grid, point, name)) ?? '';
    if (isNumeric(name, results)) {
      const isClear = unit !== '' && !varied.some((other) => other !== axis && other.unit === unit);
      return (point) => {
        // A searched setting that a trial does not use is NaN.
        if (Number.isNaN(grid.valueAt(point, name))) return '';
        return results.describePoint(point, new Set([name])).slice(isClear ? `${name} = `.length : 0);
      };
    }
    const places = grid.valuesOf(name).map((value) => chartPlace(toAxisValue(value)) ?? '');
    const headings = valueHeadings({ label: name, unit, valueNames: axis.valueNames }, places);
    const labels = new Map(places.map((place, i) => [place, headings[i]]));
    return (point) => labels.get(placeAt(point)) ?? '';
  });
  const ownAxes = named.map(({ name }) => {
    const line = named.map((axis) => axis.name).filter((axis) => grid.companions(name).includes(axis));
    return shareNames(line, results) ? undefined : ownAxesOfRows(line, grid);
  });
  const isNeeded = (point: number, i: number): boolean => {
    const own = ownAxes[i]?.(point) ?? [];
    return own.length === 0 || own.includes(named[i].name);
  };
  const keyOf = grid.keyBy(axes);
  const names = new Map<number, string>();
  return (point) => {
    const key = keyOf(point);
    let name = names.get(key);
    if (name === undefined) {
      name = parts.flatMap((part, i) => (isNeeded(point, i) && part(point)) || []).join(', ');
      names.set(key, name);
    }
    return name;
  };
}

/** `lr = 0.1, beta = 0.9` for the settings that tuning has chosen at a point. */
export const settingsText = (chosen: Readonly<Record<string, string>>, point: number, results: Results): string =>
  Object.entries(chosen)
    .map(([axis, value]) => `${results.settingNameAt?.(point, axis) ?? axis} = ${value}`)
    .join(', ');
