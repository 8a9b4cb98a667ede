/** A small chart in a grid, which takes the whole width after a click. */
import type { ChartSettings } from '../../messages.ts';
import { enlargeIcon } from './chart-card.ts';
import { type ChartView, createChartView } from './chart-view.ts';

/** px that the pointer can move during a click. A longer drag zooms. */
const MAX_CLICK_DISTANCE = 4;

export function createEnlargeableChart(settings: ChartSettings): ChartView {
  const view = createChartView(undefined, settings);
  const card = view.element;
  const tool = view.addTool('Enlarge the chart', enlargeIcon(), toggle);
  let pressedAt = { x: 0, y: 0 };
  tool.setAttribute('aria-pressed', 'false');
  card.addEventListener('pointerdown', ({ x, y }) => {
    pressedAt = { x, y };
  });
  card.addEventListener('click', ({ target, x, y }) => {
    const isDrag = Math.hypot(x - pressedAt.x, y - pressedAt.y) > MAX_CLICK_DISTANCE;
    // In a zoomed chart, it may be the first half of a double click.
    if (target instanceof HTMLCanvasElement && !isDrag && !settings.zoom) toggle();
  });

  function toggle(): void {
    tool.setAttribute('aria-pressed', String(card.classList.toggle('is-enlarged')));
    card.scrollIntoView({ block: 'nearest' });
  }

  return view;
}
