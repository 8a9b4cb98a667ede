/** The other curves of a sweep, side by side. They follow the legend and the smoothing of its first chart. */
import type { ChartModel } from '../../../runtime/api/report.ts';
import { withHidden } from '../../../runtime/charts/drawing/shown-chart.ts';
import type { ChartSettings } from '../../messages.ts';
import { element } from '../element.ts';
import type { ChartView } from './chart-view.ts';
import { createEnlargeableChart } from './enlargeable-chart.ts';

export interface SmallCharts {
  readonly element: HTMLElement;
  show(models: readonly ChartModel[]): void;
  /** After a change of the first chart's controls, or of the theme. */
  redraw(): void;
}

export interface FirstChart {
  /** The first chart with its hidden series. */
  shown(): ChartModel | undefined;
  smoothing(): number | undefined;
}

export function createSmallCharts(first: FirstChart): SmallCharts {
  const grid = element('div', { class: 'training-charts' });
  const root = element('section', { class: 'other-curves card', 'aria-label': 'Other curves', hidden: true }, grid);
  const charts: { readonly view: ChartView; readonly settings: ChartSettings }[] = [];
  let all: readonly ChartModel[] = [];

  function redraw(): void {
    root.hidden = all.length === 0;
    grid.classList.toggle(
      'has-facets',
      all.some(({ facets }) => facets),
    );
    for (const { view } of charts.splice(all.length)) view.dispose();
    while (charts.length < all.length) {
      const settings: ChartSettings = {};
      const view = createEnlargeableChart(settings);
      charts.push({ view, settings });
      grid.append(view.element);
    }
    for (const [i, { view, settings }] of charts.entries()) {
      settings.smoothing = first.smoothing();
      view.show(hiddenLike(all[i], first.shown()), { title: '', charts: all, axes: [], metrics: [], rows: [] });
    }
  }

  return {
    element: root,
    show(models) {
      all = models.map((model) => ({ ...model, isSmall: true }));
      redraw();
    },
    redraw,
  };
}

/** A point is hidden if all its series in the first chart are, which may have several quantities. */
function hiddenLike(model: ChartModel, first: ChartModel | undefined): ChartModel {
  if (model.kind === 'heatmap' || !first || first.kind === 'heatmap') return model;
  const keyOf = ({ role, name, axes }: (typeof model.series)[number]): string => (role ? name : JSON.stringify(axes));
  const hidden = model.series.filter((one) => {
    const same = first.series.filter((other) => keyOf(other) === keyOf(one));
    return same.length > 0 && same.every(({ isHidden }) => isHidden);
  });
  return withHidden(model, new Set(hidden.map(({ name }) => name)));
}
