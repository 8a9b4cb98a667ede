/** The points of a chart as a table, for its CSV file and for the table below it in the panel. */
import type { Cell, ChartModel, ChartModelAxis, ChartPoint } from '../../api/report.ts';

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
  if (chart.kind === 'heatmap') {
    const rows = chart.cells.flatMap((row, r) => row.map((cell, c) => [chart.x.values[c], chart.y.values[r], cell]));
    const columns = [...position, columnOf(chart.value)];
    const deviations = chart.summary?.deviations.flat();
    if (!deviations) return { columns, rows };
    return { columns: [...columns, columnOf(chart.value, 'std')], rows: rows.map((row, i) => [...row, deviations[i]]) };
  }
  const { series, contours, facets, y } = chart;
  if (series.length === 0 && contours?.heights)
    return { columns: [...position, columnOf(contours.value)], rows: contours.heights };
  // A zoom shows part of the x axis, and of a scatter plot also part of the y axis.
  const isShown = (point: ChartPoint): boolean =>
    isInside(point.x, chart.x) && (chart.kind !== 'scatter' || isInside(point.y, y));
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
