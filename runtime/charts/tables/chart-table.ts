/** The points of a chart as a table, for its CSV file and for the table below it in the panel. */

import type { Cell, ChartModel, ChartModelAxis, ChartPoint, HeatmapModel, NetworksModel } from '../../api/report.ts';
import { drawnAxes } from '../drawing/drawn-axes.ts';
import { quantitiesOf } from './summary-table.ts';

export interface ChartTable {
  /** The column with the names of the series has no axis. */
  readonly columns: readonly { readonly label: string; readonly axis?: ChartModelAxis }[];
  readonly rows: readonly (readonly Cell[])[];
}

const columnOf = (axis: ChartModelAxis, label = axis.label) => ({ label, axis });

const isInside = (value: number | string, { range }: ChartModelAxis): boolean =>
  !range || typeof value !== 'number' || (value >= range[0] && value <= range[1]);

export function chartTable(chart: ChartModel): ChartTable {
  const position = [columnOf(chart.x), columnOf(chart.y)];
  if (chart.kind === 'heatmap') return cellTable(chart);
  if (chart.networks) return cableTable(chart.networks);
  const { series, contours, facets, y } = chart;
  if (series.length === 0 && contours?.heights)
    return { columns: [...position, columnOf(contours.value)], rows: contours.heights };
  // A zoom shows part of the x axis, and of a scatter plot also part of the y axis.
  const { zero } = drawnAxes(chart);
  const isOn = (axis: 'x' | 'y', point: ChartPoint): boolean =>
    isInside(point[axis], chart[axis]) || (point[axis] === 0 && zero[axis] !== undefined);
  const isShown = (point: ChartPoint): boolean => isOn('x', point) && (chart.kind !== 'scatter' || isOn('y', point));
  const hasBand = series.some(({ points }) => points.some(({ low }) => low !== undefined));
  return {
    columns: [
      ...(facets ? [{ label: facets.axis }] : []),
      { label: 'series' },
      ...position,
      ...(hasBand ? [columnOf(y, 'from'), columnOf(y, 'to')] : []),
    ],
    rows: series.flatMap(({ name, earlierName, points, facet = 0 }) =>
      points
        .filter(isShown)
        .map((point) => [
          ...(facets ? [facets.plots[facet]?.value ?? null] : []),
          earlierName ? `${name}: ${earlierName}` : name,
          point.x,
          point.y,
          ...(hasBand ? [point.low ?? null, point.high ?? null] : []),
        ]),
    ),
  };
}

function cableTable({ plots, value }: NetworksModel): ChartTable {
  const hasOneWay = plots.some(({ directions }) => directions);
  const labels = ['plot', 'from', 'to', 'class', ...(hasOneWay ? ['one-way'] : [])];
  return {
    columns: [...labels.map((label) => ({ label })), ...(value ? [columnOf(value)] : [])],
    rows: plots.flatMap(({ title, nRanks, ends, classes, directions, switchNames, values }) => {
      const names = ends.map((vertex) =>
        vertex < nRanks ? `rank ${vertex}` : (switchNames?.[vertex - nRanks] ?? `switch ${vertex - nRanks}`),
      );
      return classes.map((name, c) => {
        const direction = directions?.[c] ?? 0;
        const pair = names.slice(2 * c, 2 * c + 2);
        if (direction < 0) pair.reverse();
        return [title, ...pair, name, ...(hasOneWay ? [direction !== 0] : []), ...(values ? [values[c]] : [])];
      });
    }),
  };
}

/** A row for each cell. */
function cellTable(chart: HeatmapModel): ChartTable {
  const { x, y, value, facets, summary } = chart;
  const position = [columnOf(x), columnOf(y)];
  const rowsOf = (grids: readonly (readonly (readonly Cell[])[])[]): Cell[][] =>
    y.values.flatMap((row, r) =>
      x.values.map((column, c) => [column, row, ...grids.map((grid) => grid[r]?.[c] ?? null)]),
    );
  if (facets) {
    const rows = facets.plots.flatMap((plot) => rowsOf([plot.cells]).map((row) => [plot.value, ...row]));
    return { columns: [{ label: facets.axis }, ...position, columnOf(value)], rows };
  }
  if (!summary) return { columns: [...position, columnOf(value)], rows: rowsOf([chart.cells]) };
  const parts = quantitiesOf(chart, summary).flatMap((one) => {
    const { deviations, outcomes, bounds, lowerBounds } = one.summary;
    const prefix = summary.others ? `${one.value.label} ` : '';
    return [
      { column: columnOf(one.value), grid: one.cells },
      { column: columnOf(one.value, `${prefix}std`), grid: deviations },
      ...(outcomes ? [{ column: { label: `${prefix}outcome` }, grid: outcomes }] : []),
      ...(bounds ? [{ column: { label: `${prefix}bound` }, grid: bounds }] : []),
      ...(lowerBounds ? [{ column: columnOf(one.value, `${prefix}lower bound`), grid: lowerBounds }] : []),
    ];
  });
  return { columns: [...position, ...parts.map(({ column }) => column)], rows: rowsOf(parts.map(({ grid }) => grid)) };
}
