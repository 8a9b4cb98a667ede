/** The page of the table of runs. It receives all rows, and sends the command of a button with the selected ids. */
import { formatQuantity } from '../../../runtime/base/units/format.ts';
import { formatDuration } from '../../../runtime/base/units/time-left.ts';
import type { RunRow } from '../../../runtime/host/runs/run-rows.ts';
import { type RunOrder, selectRows } from '../../../runtime/host/runs/select-rows.ts';
import { startOf } from '../../history/run-label.ts';
import { TABLE_ACTIONS } from '../../history/table-actions.ts';
import { element } from '../element.ts';

interface TableState {
  order: RunOrder;
  isReversed: boolean;
  filter: string;
  selected: readonly string[];
}

declare function acquireVsCodeApi(): {
  postMessage(message: unknown): void;
  getState(): TableState | undefined;
  setState(state: TableState): void;
};

/** Rows that are drawn at first, and with each click for more. */
const PAGE_SIZE = 100;

const vscode = acquireVsCodeApi();
const state = vscode.getState() ?? { order: 'started', isReversed: false, filter: '', selected: [] };
let rows: readonly RunRow[] = [];
let nShown = PAGE_SIZE;

const valueAt =
  (end: 'best' | 'worst') =>
  ({ metric }: RunRow) =>
    metric ? `${metric.name} ${formatQuantity(metric[end], metric.unit)}` : '';

const COLUMNS: readonly (readonly [RunOrder, string, (row: RunRow) => Node | string])[] = [
  ['name', 'run', linkTo],
  ['changes', 'changes', ({ changes }) => changes],
  ['best', 'best point', valueAt('best')],
  ['worst', 'worst point', valueAt('worst')],
  ['claims', 'outcome', ({ outcome }) => outcome],
  ['started', 'started', (row) => startOf(row, new Date())],
  ['duration', 'duration', ({ seconds }) => formatDuration(1000 * seconds)],
  ['note', 'note', ({ comment = '' }) => comment],
];

function button(label: string, onClick: () => void, attributes = {}): HTMLButtonElement {
  const node = element('button', { type: 'button', ...attributes }, label);
  node.addEventListener('click', onClick);
  return node;
}

function linkTo({ id, name, experiment, file, pinned }: RunRow): Node {
  const open = () => vscode.postMessage({ command: 'syncline.openRun', ids: [id] });
  return button(`${name || experiment}${pinned ? ' (pinned)' : ''}`, open, {
    id: `open-${id}`,
    title: `${experiment} in ${file}, run ${id}`,
  });
}

const selectedRows = (): readonly RunRow[] => rows.filter(({ id }) => state.selected.includes(id));
const filter = element('input', { type: 'search', placeholder: 'Filter', 'aria-label': 'Filter', value: state.filter });
const actions = TABLE_ACTIONS.map(({ label, command }) =>
  button(label, () => vscode.postMessage({ command, ids: selectedRows().map(({ id }) => id) })),
);
const count = element('span', { role: 'status' });
const all = element('input', { type: 'checkbox', 'aria-label': 'Select all' });
const heads = COLUMNS.map(([order, label]) =>
  element(
    'th',
    { scope: 'col' },
    button(label, () => change({ order, isReversed: state.order === order && !state.isReversed })),
  ),
);
const body = element('tbody');
const more = button('Show more', () => {
  nShown += PAGE_SIZE;
  draw();
});

function change(changed: Partial<TableState>): void {
  vscode.setState(Object.assign(state, changed));
  draw();
}

function rowOf(row: RunRow): HTMLElement {
  const checked = state.selected.includes(row.id);
  const box = element('input', {
    type: 'checkbox',
    id: `select-${row.id}`,
    checked,
    'aria-label': `Select ${row.name || row.experiment} ${row.changes}`,
  });
  box.addEventListener('change', () =>
    change({ selected: checked ? state.selected.filter((id) => id !== row.id) : [...state.selected, row.id] }),
  );
  const hasProblem = row.state === 'done' ? row.claims.hold < row.claims.total : row.state !== 'running';
  const cells = COLUMNS.map(([order, , cellOf]) => element('td', { class: order }, cellOf(row)));
  return element('tr', { 'data-problem': hasProblem }, element('td', {}, box), ...cells);
}

function draw(): void {
  const shown = selectRows(rows, state.order, state.filter);
  if (state.isReversed) shown.reverse();
  const focused = document.hasFocus() ? document.activeElement?.id : undefined;
  body.replaceChildren(...shown.slice(0, nShown).map(rowOf));
  if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
  more.hidden = shown.length <= nShown;
  const selected = selectedRows();
  all.checked = selected.length > 0;
  all.indeterminate = all.checked && selected.length < shown.length;
  count.textContent = `${shown.length} of ${rows.length} runs, ${selected.length} selected`;
  for (const [i, action] of actions.entries()) action.disabled = !TABLE_ACTIONS[i].isEnabled(selected);
  const direction = state.isReversed === (state.order === 'started') ? 'ascending' : 'descending';
  for (const [i, head] of heads.entries()) head.ariaSort = COLUMNS[i][0] === state.order ? direction : null;
}

filter.addEventListener('input', () => change({ filter: filter.value }));
all.addEventListener('change', () =>
  change({ selected: all.checked ? selectRows(rows, state.order, state.filter).map(({ id }) => id) : [] }),
);
window.addEventListener('message', ({ data }) => {
  if (!Array.isArray(data) || (rows.length > 0 && JSON.stringify(data) === JSON.stringify(rows))) return;
  rows = data;
  draw();
});
const head = element('thead', {}, element('tr', {}, element('th', { scope: 'col' }, all), ...heads));
document.body.append(
  element('header', {}, filter, ...actions, count),
  element('main', {}, element('table', {}, head, body), more),
);
draw();
vscode.postMessage('ready');
