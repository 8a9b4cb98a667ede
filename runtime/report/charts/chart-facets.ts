/** Divides results into the plots of a chart with a `facet`. */

import { toAxisValue } from '../../base/expr/axis-values.ts';
import { chartPlace } from '../../charts/build/series.ts';
import { orderedHeadings } from '../../charts/build/summary.ts';
import { valueHeadings } from '../../charts/drawing/short-labels.ts';
import { axisValueAt, type Results } from '../results/results.ts';

/** The plots of a grid over an axis, each with the results that it shows. They are ordered like the columns of a table. */
export function facetsOver(axis: string, results: Results) {
  const { grid } = results;
  const values = orderedHeadings(grid.valuesOf(axis).map(toAxisValue));
  const places = values.map((value) => chartPlace(value) ?? '');
  const titles = valueHeadings({ unit: '', ...grid.axes.find(({ name }) => name === axis), label: axis }, places);
  return values.map((value, i) => {
    const has = (point: number): boolean => axisValueAt(grid, point, axis) === value;
    return { value: places[i], title: titles[i], results: { ...results, facet: { axis, value, has } } };
  });
}
