/** A summary table in the place of a plot. */
import type { HeatmapModel } from '../../../runtime/api/report.ts';
import { summaryShapes } from '../../../runtime/charts/files/summary-shapes.ts';
import { type SummaryTable, summaryTable } from '../../../runtime/charts/tables/summary-table.ts';
import { element } from '../element.ts';
import { markOfCell } from '../table/row-of-point.ts';
import { figureTheme } from './figure-image.ts';
import { paintShapes } from './paint-shapes.ts';
import type { PlotListener, PlotView } from './plot-view.ts';
import { summaryCells } from './summary-cells.ts';

export function createSummaryPlot({ onPick }: Pick<PlotListener, 'onPick'>): PlotView<HeatmapModel> {
  const root = element('div', { class: 'summary-table', tabindex: 0, role: 'region' });
  let table: SummaryTable | undefined;
  return {
    element: root,
    show(model) {
      table = model.summary && summaryTable(model, model.summary);
      if (!table) return;
      const nQuantities = 1 + (model.summary?.others?.length ?? 0);
      const markAt = (row: number, column: number) => markOfCell(model, row, Math.floor(column / nQuantities));
      root.setAttribute('aria-label', model.title || 'Summary');
      root.replaceChildren(summaryCells(table, markAt, onPick));
    },
    picture() {
      if (!table) return undefined;
      const { width, height, shapes } = summaryShapes(table);
      return { width, height, paint: (context) => paintShapes(context, shapes, figureTheme()) };
    },
    dispose: () => root.remove(),
  };
}
