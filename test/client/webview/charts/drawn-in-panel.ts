/** What the panel passes to chart.js and paints on its canvas for a chart, computed without a browser. */

import { titlesOf } from '../../../../client/webview/charts/any-plot.ts';
import { seriesConfiguration } from '../../../../client/webview/charts/series-configuration.ts';
import type { Theme } from '../../../../client/webview/theme.ts';
import type { ChartModel } from '../../../../runtime/api/report.ts';
import { withinLimits } from '../../../../runtime/charts/drawing/axis-limits.ts';
import { chartNote } from '../../../../runtime/charts/drawing/chart-note.ts';
import { colourScale } from '../../../../runtime/charts/drawing/colour-scale.ts';
import { facetsOf } from '../../../../runtime/charts/drawing/facets.ts';
import { heatmapLayout } from '../../../../runtime/charts/drawing/heatmap-layout.ts';
import { heatmapShapes } from '../../../../runtime/charts/drawing/heatmap-shapes.ts';
import { layersAbove, layersBelow } from '../../../../runtime/charts/drawing/layers.ts';
import type { Plot } from '../../../../runtime/charts/drawing/plot.ts';
import { networkShapes } from '../../../../runtime/charts/network/network-shapes.ts';
import { summaryTable } from '../../../../runtime/charts/tables/summary-table.ts';

const THEME = { palette: ['#111111', '#222222'], fontSize: 13, fontFamily: 'sans-serif' } as unknown as Theme;
const TEXT = { fontSize: 13, measure: (text: string): number => 7 * text.length };
const PLOT: Plot = {
  area: { x: 0, y: 0, width: 600, height: 400 },
  x: Number,
  y: Number,
  middle: (_, value) => Number(value),
  measure: TEXT.measure,
  line: 16,
};

export const drawnInPanel = (chart: ChartModel): unknown => [
  chart.title,
  titlesOf(chart),
  chartNote(chart),
  plotsOf(chart),
];

function plotsOf(chart: ChartModel): unknown {
  if (chart.kind === 'heatmap') {
    if (chart.summary) return summaryTable(chart, chart.summary);
    const layout = heatmapLayout(chart, { ...TEXT, width: 600, barLabels: [] });
    return heatmapShapes(chart, layout, colourScale(chart), TEXT);
  }
  if (chart.networks) return networkShapes(chart.networks, 600, PLOT);
  return facetsOf(chart)
    .map(withinLimits)
    .map((plot) => [
      // Further series of bars need a canvas for their patterns.
      seriesConfiguration(plot.kind === 'bar' ? { ...plot, series: plot.series.slice(0, 1) } : plot, {
        theme: THEME,
        pixelRatio: 1,
      }),
      layersBelow(plot, PLOT),
      layersAbove(plot, PLOT),
    ]);
}
