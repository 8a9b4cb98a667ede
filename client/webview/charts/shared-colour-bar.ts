/** The one colour bar of a grid of heatmaps, with its title. */
import type { HeatmapModel } from '../../../runtime/api/report.ts';
import { colourScale } from '../../../runtime/charts/drawing/colour-scale.ts';
import { barRoom, heatmapLayout } from '../../../runtime/charts/drawing/heatmap-layout.ts';
import { barLabelsOf, colourBar } from '../../../runtime/charts/drawing/heatmap-shapes.ts';
import { moved } from '../../../runtime/charts/drawing/shape.ts';
import { element } from '../element.ts';
import { readTheme } from '../theme.ts';
import { paintCanvas, textSizeOf } from './paint-canvas.ts';

export interface SharedColourBar {
  readonly element: HTMLElement;
  /** A line above the grid. */
  readonly title: HTMLElement;
  /** Hides the bar if there is no heatmap. */
  show(model: HeatmapModel | undefined): void;
}

/** px. The bar is as high as a heatmap of this width. */
const FACET_WIDTH = 230;

export function createSharedColourBar(): SharedColourBar {
  const title = element('div', { class: 'colour', 'aria-hidden': 'true' });
  const canvas = element('canvas');
  const root = element('div', { class: 'colour-bar', 'aria-hidden': 'true' });
  return {
    element: root,
    title,
    show(model) {
      root.hidden = title.hidden = !model;
      root.replaceChildren(...(model ? [canvas] : []));
      if (!model) return;
      const theme = readTheme();
      const text = textSizeOf(theme);
      const scale = colourScale(model);
      const layout = heatmapLayout(model, { ...text, width: FACET_WIDTH });
      const width = barRoom(barLabelsOf(scale), text.measure);
      const shapes = moved(colourBar(layout, scale, text), -layout.plot.x - layout.plot.width, 0);
      title.textContent = scale.title;
      root.style.width = `${width}px`;
      paintCanvas(canvas, { width, height: layout.height }, shapes, theme);
    },
  };
}
