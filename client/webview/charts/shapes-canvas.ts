/** A canvas that paints the same shapes as saved files, and lays them out again when its width changes. */

import type { Plot } from '../../../runtime/charts/drawing/plot.ts';
import type { Drawing } from '../../../runtime/charts/drawing/shape.ts';
import { element } from '../element.ts';
import { readTheme } from '../theme.ts';
import { paintCanvas, textSizeOf } from './paint-canvas.ts';
import { paintShapes } from './paint-shapes.ts';
import type { PlotView } from './plot-view.ts';

export interface ShapesCanvas extends Pick<PlotView<never>, 'element' | 'picture' | 'dispose'> {
  readonly canvas: HTMLCanvasElement;
  redraw(): void;
}

export function createShapesCanvas(
  layOut: (width: number, texts: Pick<Plot, 'measure' | 'line'>) => Drawing | undefined,
): ShapesCanvas {
  const canvas = element('canvas', { role: 'img' });
  const plot = element('div', { class: 'stacks' }, canvas);
  let drawing: Drawing | undefined;

  function redraw(): void {
    if (plot.clientWidth === 0) return;
    const theme = readTheme();
    drawing = layOut(plot.clientWidth, { measure: textSizeOf(theme).measure, line: theme.fontSize * 1.3 });
    if (drawing) paintCanvas(canvas, drawing, drawing.shapes, theme);
  }

  // In the next frame, because drawing changes the height of what is observed.
  const observer = new ResizeObserver(() => plot.clientWidth !== drawing?.width && requestAnimationFrame(redraw));
  observer.observe(plot);

  return {
    element: plot,
    canvas,
    redraw,
    picture() {
      if (!drawing) return undefined;
      const { width, height, shapes } = drawing;
      return { width, height, paint: (target) => paintShapes(target, shapes, readTheme()) };
    },
    dispose: () => observer.disconnect(),
  };
}
