/** The heading of an experiment in the table of all runs. It folds the rows below it, or shows only them. */
import { groupTitle, type RunGroup } from '../../../runtime/host/runs/selection/run-groups.ts';
import { countRuns } from '../../history/run-label.ts';
import { element } from '../element.ts';

export interface GroupRow {
  readonly element: HTMLElement;
  show(group: RunGroup, nColumns: number, isFolded: boolean): void;
}

export function createGroupRow(onFold: () => void, onOpen: () => void): GroupRow {
  const fold = element('button', { type: 'button', class: 'fold' });
  const open = element('button', { type: 'button', class: 'link', title: 'Show only this experiment' });
  const cell = element('td', {}, fold, open);
  fold.addEventListener('click', onFold);
  open.addEventListener('click', onOpen);
  return {
    element: element('tr', { class: 'group' }, cell),
    show(group, nColumns, isFolded) {
      cell.colSpan = nColumns;
      fold.ariaExpanded = String(!isFolded);
      fold.textContent = groupTitle(group);
      open.textContent = countRuns(group.rows);
    },
  };
}
