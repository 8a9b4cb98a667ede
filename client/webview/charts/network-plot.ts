/** The plot of a chart that draws networks. */
import type { NetworksModel, SeriesChartModel } from '../../../runtime/api/report.ts';
import { networkShapes } from '../../../runtime/charts/network/network-shapes.ts';
import { networksInWords } from '../../../runtime/charts/network/networks-in-words.ts';
import type { PlotView } from './plot-view.ts';
import { createShapesCanvas } from './shapes-canvas.ts';

export function createNetworkPlot(): PlotView<SeriesChartModel> {
  let current: NetworksModel = { plots: [] };
  const { canvas, redraw, ...view } = createShapesCanvas((width, texts) => networkShapes(current, width, texts));
  return {
    ...view,
    show({ networks = current }) {
      current = networks;
      canvas.setAttribute('aria-label', `Drawing of networks. ${networksInWords(networks).join('. ')}.`);
      redraw();
    },
  };
}
