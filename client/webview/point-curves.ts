/** The curves of an opened training run, as small charts side by side with one x axis and one smoothing. */
import type { SeriesChartModel } from '../../runtime/api/report.ts';
import type { ChartSettings } from '../messages.ts';
import { type ChartView, createChartView } from './charts/chart-view.ts';
import { createSmoothingSlider } from './charts/smoothing-slider.ts';
import { element } from './element.ts';

export interface PointCurves {
  readonly element: HTMLElement;
  /** Charts that are already there keep their zoom. */
  show(models: readonly SeriesChartModel[]): void;
  restyle(): void;
}

export function createPointCurves(): PointCurves {
  const charts: { readonly view: ChartView; readonly settings: ChartSettings }[] = [];
  const common: ChartSettings = {};
  let all: readonly SeriesChartModel[] = [];
  const clock = element(
    'select',
    { 'aria-label': 'x axis of the curves' },
    element('option', { value: 'step' }, 'over steps'),
    element('option', { value: 'wallClock' }, 'over simulated time'),
  );
  const grid = element('div', { class: 'training-charts' });
  const controls = element('div', { class: 'curve-controls' }, clock, createSmoothingSlider(common, draw));
  const root = element('div', { hidden: true }, controls, grid);
  clock.addEventListener('change', draw);

  function draw(): void {
    root.hidden = all.length === 0;
    clock.hidden = all.every(({ x }) => x.label === 'step');
    const models = all.filter(({ x }) => clock.hidden || x.label === clock.value);
    for (const { view } of charts.splice(models.length)) view.dispose();
    while (charts.length < models.length) {
      const settings: ChartSettings = {};
      const view = createChartView(undefined, settings);
      charts.push({ view, settings });
      grid.append(view.element);
    }
    for (const [i, { view, settings }] of charts.entries()) {
      Object.assign(settings, common);
      view.show(models[i], { title: '', charts: models, axes: [], metrics: [], rows: [] });
    }
  }

  return {
    element: root,
    show(models) {
      all = models;
      draw();
    },
    restyle: draw,
  };
}
