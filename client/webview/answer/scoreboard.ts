/** The scoreboard below the first chart: the deciding criterion of each candidate under each condition. */
import type { ExperimentReport } from '../../../runtime/api/report.ts';
import { scoreboardTable } from '../../../runtime/charts/tables/scoreboard-table.ts';
import { labelNode } from '../charts/label-node.ts';
import { summaryCells } from '../charts/summary-cells.ts';
import { element } from '../element.ts';
import { type Mark, markOfCell, type Row, rowOfMark } from '../table/row-of-point.ts';

export interface Scoreboard {
  readonly element: HTMLElement;
  /** Returns whether the report has a scoreboard to show. */
  show(report: ExperimentReport | null): boolean;
}

export function createScoreboard(onOpenPoint: (row: Row) => void): Scoreboard {
  const cells = element('div', { class: 'summary-table', tabindex: 0, role: 'region', 'aria-label': 'Scoreboard' });
  const note = element('p', { class: 'detail' });
  return {
    element: element('section', { class: 'scoreboard card' }, cells, note),
    show(report) {
      const model = report?.scoreboard;
      const table = report && scoreboardTable(report);
      if (!table || model?.kind !== 'heatmap') return false;
      const markAt = (row: number, column: number): Mark =>
        table.isTransposed ? markOfCell(model, column, row) : markOfCell(model, row, column);
      const open = (mark: Mark): void => {
        const row = rowOfMark(report, mark);
        if (row) onOpenPoint(row);
      };
      cells.replaceChildren(summaryCells(table, markAt, open));
      note.replaceChildren(labelNode(table.note));
      return true;
    },
  };
}
