/** A summary table in the place of a plot. */
import type { HeatmapModel } from '../../../runtime/api/report.ts';
import { summaryShapes } from '../../../runtime/charts/files/summary-shapes.ts';
import { type SummaryCell, type SummaryTable, summaryTable } from '../../../runtime/charts/tables/summary-table.ts';
import { element } from '../element.ts';
import { markOfCell } from '../table/row-of-point.ts';
import { figureTheme } from './figure-image.ts';
import { labelNode } from './label-node.ts';
import { paintShapes } from './paint-shapes.ts';
import { CLICK_HINT, type PlotListener, type PlotView } from './plot-view.ts';

export function createSummaryPlot({ onPick }: Pick<PlotListener, 'onPick'>): PlotView<HeatmapModel> {
  const root = element('div', { class: 'summary-table', tabindex: 0, role: 'region' });
  let table: SummaryTable | undefined;
  return {
    element: root,
    show(model) {
      table = model.summary && summaryTable(model, model.summary);
      if (!table) return;
      const { groupStarts } = table;
      const nQuantities = 1 + (model.summary?.others?.length ?? 0);
      const openerOf = (row: number, column: number): (() => void) | undefined => {
        if (!onPick || row === 0 || column === 0) return undefined;
        const mark = markOfCell(model, row - 1, Math.floor((column - 1) / nQuantities));
        return mark.point && (() => onPick(mark));
      };
      const [head, ...body] = table.rows.map((row, r) =>
        element(
          'tr',
          { class: groupStarts.includes(r) ? 'group-start' : undefined },
          ...row.map((cell, c) => cellOf(cell, r, c, openerOf(r, c))),
        ),
      );
      root.setAttribute('aria-label', model.title || 'Summary');
      root.replaceChildren(
        element('table', { class: 'summary-cells' }, element('thead', {}, head), element('tbody', {}, ...body)),
      );
    },
    picture() {
      if (!table) return undefined;
      const { width, height, shapes } = summaryShapes(table);
      return { width, height, paint: (context) => paintShapes(context, shapes, figureTheme()) };
    },
    dispose: () => root.remove(),
  };
}

function cellOf({ text, isBest }: SummaryCell, row: number, column: number, open?: () => void): HTMLElement {
  const scope = row === 0 ? 'col' : column === 0 ? 'row' : undefined;
  const content = isBest ? element('strong', {}, labelNode(text)) : labelNode(text);
  const button = open && element('button', { type: 'button', class: 'open-run', title: CLICK_HINT }, content);
  if (open) button?.addEventListener('click', open);
  return element(scope ? 'th' : 'td', { scope, class: column > 0 ? 'figure' : undefined }, button ?? content);
}
