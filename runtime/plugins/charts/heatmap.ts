/** Heatmaps over two axes. */
import { defineChart } from '../../api/chart.ts';
import { CAPTION_PARAM, COLOUR_PARAMS, chartAxis, FIGURE_PARAMS, scaleParam, TITLE_PARAM } from '../../charts/index.ts';
import { cellsOf } from './shared/cells.ts';

export const heatmap = defineChart({
  name: 'heatmap',
  summary: 'A coloured cell per pair of values of two axes.',
  doc: `Rows and columns are the values of the axes in the order of the grid. Pairs that are not on the grid, failed or diverged are empty. If
the value depends on further axes, these are fixed at their first value, which the title names unless it is empty.`,
  params: {
    x: { kind: 'axis', doc: 'The horizontal axis.' },
    y: { kind: 'axis', doc: 'The vertical axis.' },
    value: {
      kind: 'figure',
      isAmount: true,
      doc: 'The quantity that the colour shows.',
      synonyms: ['color', 'colour', 'fill', 'z'],
    },
    scale: scaleParam('the colours'),
    ...TITLE_PARAM,
    ...FIGURE_PARAMS,
    ...COLOUR_PARAMS,
    ...CAPTION_PARAM,
  },
  examples: ['heatmap(x: size, y: alg, value: efficiency)'],
  build: ({ x, y, value, scale }, data) => {
    const { title, cells } = cellsOf(x, y, data);
    return {
      kind: 'heatmap',
      title,
      x: { ...chartAxis(x, 'linear'), values: x.values },
      y: { ...chartAxis(y, 'linear'), values: y.values },
      value: chartAxis(value, scale),
      cells,
    };
  },
});
