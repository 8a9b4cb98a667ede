/** A row of the table of runs. It changes only the cells that differ, so that an update never swallows a click. */
import type { SelectedRow } from '../../../runtime/host/runs/selection/run-points.ts';
import type { TableRequest } from '../../history/table-actions.ts';
import { element } from '../element.ts';
import type { TableCell, TableColumn } from './columns.ts';

export interface TableRow {
  readonly element: HTMLElement;
  show(row: SelectedRow, columns: readonly TableColumn[], isSelected: boolean): void;
}

export interface RowListeners {
  post(request: TableRequest): void;
  /** With `isRange`, all rows from the last clicked one. */
  toggle(id: string, isRange: boolean): void;
}

export function createTableRow(id: string, { post, toggle }: RowListeners): TableRow {
  const box = element('input', { type: 'checkbox' });
  const root = element('tr', {}, element('td', { class: 'select' }, box));
  const cells: { readonly element: HTMLElement; content: string }[] = [];
  root.addEventListener('click', ({ target, shiftKey }) => {
    if (!(target instanceof HTMLButtonElement)) toggle(id, shiftKey);
  });

  function contentOf({ text, request }: TableCell): Node | string {
    if (!request) return text;
    const link = element('button', { type: 'button', class: 'link' }, text);
    link.addEventListener('click', () => post(request));
    return link;
  }

  return {
    element: root,
    show(row, columns, isSelected) {
      box.checked = isSelected;
      box.ariaLabel = `Select ${row.name || row.experiment} ${id}`;
      root.dataset.verdict = row.state === 'running' ? 'running' : row.verdict;
      root.classList.toggle('pinned', row.pinned);
      for (const removed of cells.splice(columns.length)) removed.element.remove();
      for (const [i, { style, cellOf }] of columns.entries()) {
        cells[i] ??= { element: root.appendChild(element('td')), content: '' };
        const cell = cellOf(row);
        const content = JSON.stringify([style, cell]);
        if (cells[i].content === content) continue;
        cells[i].content = content;
        Object.assign(cells[i].element, { className: style, title: cell.title ?? '' }).replaceChildren(contentOf(cell));
      }
    },
  };
}
