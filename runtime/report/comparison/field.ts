/** The field of a comparison: the points that meet under each condition, and their names. */

import type { Quantity } from '../../api/comparison.ts';
import { toAxisValue } from '../../base/expr/axis-values.ts';
import { chartPlace } from '../../charts/build/series.ts';
import { chosenTexts } from '../../charts/drawing/series-looks.ts';
import { valueHeadings } from '../../charts/drawing/short-labels.ts';
import { countCombinations } from '../chart-groups.ts';
import { namingAxes } from '../finished-points.ts';
import { axisValueAt, type Results } from '../results.ts';
import type { Rivals } from './rivals.ts';

export interface Field extends Rivals {
  /** The points under each condition. Without candidates, one group has all points. */
  readonly groups: readonly (readonly number[])[];
  /** The plural of what is ranked: `points`. */
  readonly noun: string;
  /** A candidate has the same name under all conditions. */
  nameOf(point: number): string;
  /** For a single group of tuned points: `lr = 0.1`. */
  settingsOf?(point: number): string;
  /** Absent for a single group. */
  readonly layout?: Layout;
}

/** Sentences go along one axis of the conditions. Further axes divide them into sections. */
export interface Layout {
  readonly along: Quantity;
  readonly sectionAxes: readonly string[];
  positionOf(point: number): number | string;
  sectionOf(point: number): string;
}

/** `x` is the axis of a chart. */
export function createField(results: Results, rivals: Rivals, x?: string): Field {
  const { grid } = results;
  const { candidates, conditions } = rivals;
  const hasRivals = candidates.length > 0;
  const conditionOf = grid.keyBy(hasRivals ? conditions : []);
  const groups = new Map<number, number[]>();
  for (const point of distinctPoints(results, [...candidates, ...conditions])) {
    const key = conditionOf(point);
    const group = groups.get(key);
    if (group) group.push(point);
    else groups.set(key, [point]);
  }
  return {
    ...rivals,
    groups: [...groups.values()],
    noun: groups.size > 1 ? 'candidates' : 'points',
    nameOf: createNames(results, hasRivals ? candidates : conditions),
    ...(groups.size > 1
      ? { layout: layoutOf(results, conditions, x) }
      : { settingsOf: (point) => chosenTexts({ chosen: results.chosenAt?.(point) }).join(', ') }),
  };
}

/** The first point with each combination of these axes. */
function distinctPoints({ grid }: Results, axes: readonly string[]): readonly number[] {
  const keyOf = axes.length < grid.axes.length ? grid.keyBy(axes) : (point: number) => point;
  const isSeen = new Uint8Array(grid.nPoints);
  const points: number[] = [];
  for (let point = 0; point < grid.nPoints; point++) {
    const key = keyOf(point);
    if (!isSeen[key]) points.push(point);
    isSeen[key] = 1;
  }
  return points;
}

/** A name lists at most this many numbers of a coupled line, if one of them identifies the row. */
const MAX_NUMBERS = 2;

/** A text that names each row of a coupled line stands for its other axes. */
function shownAxes(results: Results, axes: readonly string[]): readonly string[] {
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

const isNumeric = (axis: string, { grid }: Results): boolean =>
  grid.valuesOf(axis).every((value) => typeof value === 'number');

/** Each axis is shortened by itself, so that a name does not depend on which other points are mentioned. */
function createNames(results: Results, axes: readonly string[]): (point: number) => string {
  const { grid } = results;
  const shown = shownAxes(results, axes);
  const varied = grid.axes.filter(({ name }) => grid.valuesOf(name).length > 1);
  const parts = varied
    .filter(({ name }) => shown.includes(name))
    .map((axis): ((point: number) => string) => {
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
      const headings = valueHeadings({ label: name, unit }, places);
      const labels = new Map(places.map((place, i) => [place, headings[i]]));
      return (point) => labels.get(placeAt(point)) ?? '';
    });
  const keyOf = grid.keyBy(axes);
  const names = new Map<number, string>();
  return (point) => {
    const key = keyOf(point);
    let name = names.get(key);
    if (name === undefined) {
      name = parts.flatMap((part) => part(point) || []).join(', ');
      names.set(key, name);
    }
    return name;
  };
}

function layoutOf(results: Results, conditions: readonly string[], x: string | undefined): Layout {
  const { grid } = results;
  const shown = shownAxes(results, conditions);
  const [{ name, unit, shownAs }] = grid.axes
    .filter(
      (axis) =>
        shown.includes(axis.name) ||
        (isNumeric(axis.name, results) && conditions.includes(axis.name) && axis.name === x),
    )
    .toSorted(
      ({ name: a }, { name: b }) =>
        Number(isNumeric(b, results)) - Number(isNumeric(a, results)) ||
        grid.valuesOf(b).length - grid.valuesOf(a).length ||
        (a < b ? -1 : 1),
    );
  const isOrdered = isNumeric(name, results);
  const nPositions = grid.valuesOf(name).length;
  const follows = (axis: string): boolean =>
    grid.companions(name).includes(axis) && countCombinations(grid, [name, axis]) === nPositions;
  const sectionAxes = shown.filter((axis) => axis !== name && !follows(axis));
  return {
    along: { label: name, unit, ...(shownAs && { shownAs }) },
    sectionAxes,
    positionOf(point) {
      const value = axisValueAt(grid, point, name);
      return isOrdered ? Number(value) : String(value);
    },
    sectionOf: createNames(results, sectionAxes),
  };
}
