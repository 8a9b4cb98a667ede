/** The plot of stacked bars or of a timeline. It paints the shapes that saved files have. */
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { type StackedDrawing, stackedBars, stacksOf } from '../../../runtime/charts/drawing/stacked-bars.ts';
import { stacksInWords } from '../../../runtime/charts/drawing/stacks-in-words.ts';
import { CLICK_HINT, type PlotListener, type PlotView } from './plot-view.ts';
import { followPointer } from './pointer-gestures.ts';
import { createShapesCanvas } from './shapes-canvas.ts';

export function createStackedPlot({ onZoom, onPick }: PlotListener): PlotView<SeriesChartModel> {
  let current: SeriesChartModel | undefined;
  let drawing: StackedDrawing | undefined;
  const { canvas, redraw, ...view } = createShapesCanvas((width, texts) => {
    drawing = current && stackedBars(current, width, texts);
    return drawing;
  });

  const partsBetween = (top: number, bottom: number) =>
    drawing?.parts.filter(({ box }) => bottom >= box.y && top < box.y + box.height) ?? [];
  const partAt = (x: number, y: number) => partsBetween(y, y).find(({ box }) => x >= box.x && x < box.x + box.width);

  canvas.addEventListener('pointermove', ({ offsetX, offsetY }) => {
    const part = partAt(offsetX, offsetY);
    canvas.title = part ? `${part.text}${onPick ? `\n${CLICK_HINT}` : ''}` : '';
    canvas.style.cursor = part && onPick ? 'pointer' : '';
  });
  followPointer(view.element, {
    onClick(_, y) {
      const [part] = partsBetween(y, y);
      if (!part || !current) return;
      const { place: label } = part;
      // A timeline belongs to the only point of its experiment.
      const sum = current.timeline ? undefined : stacksOf(current).find((stack) => stack.label === label)?.sum;
      onPick?.(sum === undefined ? { label: '', at: {} } : { label, at: { [current.y.label]: sum } });
    },
    onRectangle({ x, y, width, height }) {
      if (!drawing || !current) return;
      const [from, to] = [drawing.valueAt(x), drawing.valueAt(x + width)];
      const places = current.timeline ? [] : partsBetween(y, y + height).map(({ place }) => place);
      if (from < to) onZoom({ y: [from, to], ...(places.length > 0 && { places }) });
    },
  });

  return {
    ...view,
    show(model) {
      current = model;
      const form = model.timeline ? 'Timeline' : `Stacked bars of ${model.y.label}`;
      canvas.setAttribute('aria-label', `${form}: ${stacksInWords(model).join('. ')}.`);
      redraw();
    },
  };
}
