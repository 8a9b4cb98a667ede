/** The page of the table of runs. It sorts, filters and selects rows, and sends the command of a button with their ids. */
import type { RunRow } from '../../../runtime/host/runs/run-rows.ts';
import { filterRows } from '../../../runtime/host/runs/select-rows.ts';
import { type RowsMessage, TABLE_ACTIONS, type TableRequest } from '../../history/table-actions.ts';
import { element } from '../element.ts';
import { orderOf, type TableColumn, tableColumns } from './columns.ts';
import { createTableRow, type TableRow } from './table-row.ts';

interface TableState {
  /** The key of a column. */
  order: string;
  isReversed: boolean;
  filter: string;
  selected: readonly string[];
}

declare function acquireVsCodeApi(): {
  postMessage(message: TableRequest): void;
  getState(): TableState | undefined;
  setState(state: TableState): void;
};

/** Rows that are drawn at first, and with each click for more. */
const PAGE_SIZE = 100;

const vscode = acquireVsCodeApi();
const state = vscode.getState() ?? { order: 'started', isReversed: false, filter: '', selected: [] };
const post = (request: TableRequest): void => vscode.postMessage(request);
/** By id, latest first. `undefined` until the first message. */
let stored: ReadonlyMap<string, RunRow> | undefined;
/** The rows on the page. Only these can be selected. */
let shown: readonly RunRow[] = [];
let drawn = new Map<string, TableRow>();
let nShown = PAGE_SIZE;
let lastClicked: string | undefined;

function button(label: string, onClick: () => void, attributes = {}): HTMLButtonElement {
  const node = element('button', { type: 'button', ...attributes }, label);
  node.addEventListener('click', onClick);
  return node;
}

const filter = element('input', {
  type: 'search',
  placeholder: 'Filter, such as adam lr<0.1',
  'aria-label': 'Filter',
  value: state.filter,
});
const count = element('span', { role: 'status' });
const actions = TABLE_ACTIONS.map(({ label, command, title }) =>
  button(label, () => post({ type: 'command', command, ids: state.selected }), { title, hidden: true }),
);
const all = element('input', { type: 'checkbox', 'aria-label': 'Select all' });
const heads = element('tr');
const body = element('tbody');
const table = element('table', { hidden: true }, element('thead', {}, heads), body);
const empty = element('p', { class: 'empty', hidden: true });
const more = button('Show more', showMore, { class: 'link more', hidden: true });

function showMore(): void {
  nShown += PAGE_SIZE;
  draw();
}

function change(changed: Partial<TableState>): void {
  Object.assign(state, changed);
  draw();
}

function toggle(id: string, isRange: boolean): void {
  const ids = shown.map((row) => row.id);
  const ends = [ids.indexOf(id), isRange ? ids.indexOf(lastClicked ?? id) : -1].filter((index) => index >= 0);
  const range = ids.slice(Math.min(...ends), Math.max(...ends) + 1);
  const others = state.selected.filter((one) => !range.includes(one));
  lastClicked = id;
  change({ selected: state.selected.includes(id) ? others : [...others, ...range] });
}

function drawHeads(columns: readonly TableColumn[]): void {
  const content = JSON.stringify(columns);
  if (heads.dataset.content !== content) {
    heads.dataset.content = content;
    const cells = columns.map(({ key, head, title, style }) => {
      const sort = () => change({ order: key, isReversed: state.order === key && !state.isReversed });
      return element('th', { scope: 'col', class: style, title }, button(head, sort));
    });
    heads.replaceChildren(element('th', { scope: 'col', class: 'select' }, all), ...cells);
  }
  const direction = state.isReversed === startsHigh() ? 'ascending' : 'descending';
  for (const [i, { key }] of columns.entries()) heads.children[i + 1].ariaSort = key === state.order ? direction : null;
}

/** Whether the first click on the head of the sorted column puts large values first. */
function startsHigh(): boolean {
  if (state.order === 'best' || state.order === 'worst')
    return shown.find((row) => row.metric)?.metric?.isHigherBetter === true;
  return state.order === 'started' || state.order === 'claims';
}

function drawRows(columns: readonly TableColumn[]): void {
  const before = drawn;
  drawn = new Map(shown.map(({ id }) => [id, before.get(id) ?? createTableRow(id, { post, toggle })]));
  for (const [id, row] of before) if (!drawn.has(id)) row.element.remove();
  for (const [i, row] of [...drawn.values()].entries()) {
    row.show(shown[i], columns, state.selected.includes(shown[i].id));
    if (body.children[i] !== row.element) body.insertBefore(row.element, body.children[i] ?? null);
  }
}

function draw(): void {
  if (!stored) return;
  const listed = filterRows([...stored.values()], state.filter);
  const columns = tableColumns(listed);
  listed.sort(orderOf(state.order));
  if (state.isReversed) listed.reverse();
  shown = listed.slice(0, nShown);
  const selected = shown.filter(({ id }) => state.selected.includes(id));
  state.selected = selected.map(({ id }) => id);
  vscode.setState(state);
  drawHeads(columns);
  drawRows(columns);
  all.checked = selected.length > 0;
  all.indeterminate = all.checked && selected.length < shown.length;
  const total = `${stored.size} ${stored.size === 1 ? 'run' : 'runs'}`;
  const listing = listed.length < stored.size ? `${listed.length} of ${total}` : total;
  count.textContent = selected.length > 0 ? `${selected.length} selected` : listing;
  for (const [i, action] of actions.entries())
    action.hidden = selected.length === 0 || !TABLE_ACTIONS[i].applies(selected);
  more.hidden = listed.length <= nShown;
  table.hidden = listed.length === 0;
  empty.hidden = listed.length > 0;
  empty.textContent =
    stored.size > 0 ? 'No run matches the filter.' : 'Runs appear here. Press F5 in an experiment to run it.';
}

filter.addEventListener('input', () => change({ filter: filter.value }));
all.addEventListener('change', () => change({ selected: all.checked ? shown.map(({ id }) => id) : [] }));
window.addEventListener('message', ({ data }: MessageEvent<RowsMessage>) => {
  const changed = new Map(data.changed.map((row) => [row.id, row]));
  const rows = data.ids.flatMap((id) => changed.get(id) ?? stored?.get(id) ?? []);
  stored = new Map(rows.map((row) => [row.id, row]));
  draw();
});
document.body.append(
  element('header', {}, filter, count, element('div', { class: 'actions' }, ...actions)),
  element('main', {}, table, empty, more),
);
post({ type: 'ready' });
