/** Contour lines over two numeric axes. */
import { defineChart } from '../../api/chart.ts';
import {
  CAPTION_PARAM,
  chartAxis,
  FIGURE_PARAMS,
  scaleParam,
  sweepScale,
  sweepScaleParam,
  TITLE_PARAM,
} from '../../charts/index.ts';
import { contourModel } from './contour/contour-model.ts';
import { LEVELS_PARAM } from './contour/params.ts';
import { cellsOf } from './shared/cells.ts';

export const contour = defineChart({
  name: 'contour',
  summary: 'Contour lines of a metric over two numeric axes.',
  doc: `Values between the points of the grid are interpolated linearly (marching squares), so a coarse grid gives corners. Points without a
value have no lines. If the value depends on further axes, these are fixed at their first value, which the title names. To draw the density or
loss of a problem behind its particles, use \`scatter\`.`,
  cites: [
    {
      authors: 'W. E. Lorensen, H. E. Cline',
      title: 'Marching cubes: A high resolution 3D surface construction algorithm',
      venue: 'SIGGRAPH',
      year: 1987,
    },
  ],
  params: {
    x: { kind: 'axis', doc: 'The horizontal axis; its values must be numbers.' },
    y: { kind: 'axis', doc: 'The vertical axis; its values must be numbers.' },
    value: { kind: 'figure', isAmount: true, doc: 'The quantity that is constant along a line.' },
    scale: scaleParam('the heights at which lines are drawn'),
    ...LEVELS_PARAM,
    xScale: sweepScaleParam('the horizontal axis'),
    yScale: sweepScaleParam('the vertical axis'),
    ...TITLE_PARAM,
    ...FIGURE_PARAMS,
    ...CAPTION_PARAM,
  },
  examples: ['contour(x: size, y: latency, value: time, scale: log, xScale: log)'],
  build: ({ x, y, value, scale, levels, xScale, yScale }, data) => {
    const { title, cells } = cellsOf(x, y, data);
    const axes = { x: chartAxis(x, sweepScale(xScale, x.values)), y: chartAxis(y, sweepScale(yScale, y.values)) };
    const columns = ascending(x.values);
    const rows = ascending(y.values);
    const grid = {
      xs: columns.map(({ value: at }) => at),
      ys: rows.map(({ value: at }) => at),
      values: rows.map((row) => columns.map((column) => cells[row.index][column.index])),
    };
    const contours = contourModel(grid, chartAxis(value, scale), levels);
    const heights = grid.values.flatMap((row, j) =>
      row.flatMap((height, i) => (height === null ? [] : [[grid.xs[i], grid.ys[j], height] as const])),
    );
    return { kind: 'scatter', title, ...axes, series: [], contours: { ...contours, heights } };
  },
});

/** Values that are not numbers have no position between others, and are omitted. */
function ascending(values: readonly (number | string)[]): { readonly value: number; readonly index: number }[] {
  return values
    .flatMap((value, index) => (typeof value === 'number' ? [{ value, index }] : []))
    .sort((a, b) => a.value - b.value);
}
