/** A grid of plots, one per value of an axis. A zoom applies to all of them. */
import type { ChartModel } from '../../../runtime/api/report.ts';
import { plotNote } from '../../../runtime/charts/drawing/chart-note.ts';
import { facetColumns, facetsOf, heatmapsOf } from '../../../runtime/charts/drawing/facets.ts';
import { facetGrid, heatmapGrid } from '../../../runtime/charts/files/chart-drawing.ts';
import { element } from '../element.ts';
import type { Mark } from '../table/row-of-point.ts';
import { createAxisTitles, type Titles } from './axis-titles.ts';
import { figureTheme } from './figure-image.ts';
import { labelNode } from './label-node.ts';
import { paintShapes } from './paint-shapes.ts';
import type { PlotListener, PlotView } from './plot-view.ts';
import { createSharedColourBar } from './shared-colour-bar.ts';

const MAX_COLUMNS = 3;

/** How a single plot of any form is shown. */
interface SinglePlots {
  createPlot(listener: PlotListener): PlotView<ChartModel>;
  titlesOf(model: ChartModel): Titles;
}

export function createFacetPlot({ onZoom, onPick }: PlotListener, single: SinglePlots): PlotView<ChartModel> {
  const grid = element('div', { class: 'facets' });
  const colourBar = createSharedColourBar();
  const root = element('div', { class: 'facet-grid' }, colourBar.title, grid, colourBar.element);
  const views: PlotView<ChartModel>[] = [];
  let current: ChartModel | undefined;

  function add(index: number): PlotView<ChartModel> {
    const pick = (mark: Mark): void => {
      const facets = current?.facets;
      if (facets) onPick?.({ ...mark, at: { ...mark.at, [facets.axis]: facets.plots[index].value } });
    };
    const view = createTitledPlot({ onZoom, isFacet: true, ...(onPick && { onPick: pick }) }, single);
    grid.append(view.element);
    return view;
  }

  return {
    element: root,
    show(model) {
      current = model;
      const plots = model.kind === 'heatmap' ? heatmapsOf(model) : facetsOf(model);
      colourBar.show(model.kind === 'heatmap' ? model : undefined);
      grid.style.setProperty('--columns', String(facetColumns(plots.length, MAX_COLUMNS)));
      for (const view of views.splice(plots.length)) view.dispose();
      // All are added first, so that each is drawn at its final size.
      while (views.length < plots.length) views.push(add(views.length));
      for (const [index, plot] of plots.entries()) views[index].show(plot);
    },
    highlight(name) {
      for (const view of views) view.highlight?.(name);
    },
    picture() {
      const width = root.clientWidth;
      if (!current || width === 0) return undefined;
      const { shapes, bottom } =
        current.kind === 'heatmap' ? heatmapGrid(current, 0, width) : facetGrid(current, 0, width);
      return { width, height: bottom, paint: (context) => paintShapes(context, shapes, figureTheme()) };
    },
    dispose() {
      for (const view of views) view.dispose();
    },
  };
}

function createTitledPlot(listener: PlotListener, { createPlot, titlesOf }: SinglePlots): PlotView<ChartModel> {
  const plot = createPlot(listener);
  const heading = element('h3');
  const titles = createAxisTitles();
  const note = element('p', { class: 'detail' });
  const root = element('div', { class: 'facet' }, heading, titles.above, plot.element, titles.below, note);
  return {
    ...plot,
    element: root,
    show(model) {
      heading.replaceChildren(labelNode(model.title));
      titles.show({ ...titlesOf(model), colour: '' });
      note.textContent = plotNote(model);
      note.hidden = note.textContent === '';
      plot.show(model);
    },
    dispose() {
      plot.dispose();
      root.remove();
    },
  };
}
