/** The plot of a chart of any form, and the titles around it. */

import type { ChartModel } from '../../../runtime/api/report.ts';
import { axisTitle } from '../../../runtime/base/units/axis-format.ts';
import { withinLimits } from '../../../runtime/charts/drawing/axis-limits.ts';
import { colourScale } from '../../../runtime/charts/drawing/colour-scale.ts';
import { drawnAxes } from '../../../runtime/charts/drawing/drawn-axes.ts';
import { summaryTable } from '../../../runtime/charts/tables/summary-table.ts';
import { element } from '../element.ts';
import type { Titles } from './axis-titles.ts';
import { createFacetPlot } from './facet-plot.ts';
import { createHeatmapPlot } from './heatmap-plot.ts';
import { createNetworkPlot } from './network-plot.ts';
import type { PlotListener, PlotView } from './plot-view.ts';
import { createSeriesPlot } from './series-plot.ts';
import { createStackedPlot } from './stacked-plot.ts';
import { createSummaryPlot } from './summary-plot.ts';

type CreatePlot = (listener: PlotListener) => PlotView<ChartModel>;

const createGrid: CreatePlot = (listener) => createFacetPlot(listener, { createPlot, titlesOf });

function creatorOf(model: ChartModel): CreatePlot {
  if (model.facets) return createGrid;
  if (model.kind === 'heatmap') return model.summary ? createSummaryPlot : createHeatmapPlot;
  if (model.networks) return createNetworkPlot;
  return model.isStacked ? createStackedPlot : createSeriesPlot;
}

/** A plot that is replaced when the model has another form. */
export function createPlot(listener: PlotListener): Required<PlotView<ChartModel>> {
  const root = element('div');
  let current: { readonly create: CreatePlot; readonly view: PlotView<ChartModel> } | undefined;
  return {
    element: root,
    show(model) {
      const create = creatorOf(model);
      if (current?.create !== create) {
        current?.view.dispose();
        current = { create, view: create(listener) };
        root.replaceChildren(current.view.element);
      }
      current.view.show(model.kind === 'heatmap' || model.facets ? model : withinLimits(model));
    },
    highlight: (name) => current?.view.highlight?.(name),
    picture: () => current?.view.picture(),
    dispose: () => current?.view.dispose(),
  };
}

export function titlesOf(model: ChartModel): Titles {
  // Stacked bars and the plots of a grid draw their own titles.
  if (model.facets || (model.kind !== 'heatmap' && model.isStacked)) return { up: '', along: '' };
  if (model.kind === 'heatmap') {
    if (model.summary) return { up: summaryTable(model, model.summary).note, along: '' };
    return { up: axisTitle(model.y), along: axisTitle(model.x), colour: colourScale(model).title };
  }
  return drawnAxes(withinLimits(model)).titles;
}
