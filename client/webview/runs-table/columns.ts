/** The columns of the table of runs. Results come before the settings, so that no number of settings pushes them out of view. */
import { formatDuration } from '../../../runtime/base/units/time-left.ts';
import { metricEnds, type RunRow } from '../../../runtime/host/runs/run-rows.ts';
import { bySetting, ORDERS, type Order, type RunOrder } from '../../../runtime/host/runs/select-rows.ts';
import { settingColumns } from '../../../runtime/host/runs/settings/setting-columns.ts';
import { startOf } from '../../history/run-label.ts';
import { OPEN_COMMAND, type TableRequest } from '../../history/table-actions.ts';

export interface TableCell {
  readonly text: string;
  readonly title?: string;
  /** Makes the cell a link. */
  readonly request?: TableRequest;
}

export interface TableColumn {
  /** Identifies it in the saved state. */
  readonly key: string;
  readonly head: string;
  readonly title?: string;
  /** The class of its cells. */
  readonly style: string;
  cellOf(row: RunRow): TableCell;
}

/** The order of a column, also if no listed run has it. */
export const orderOf = (key: string): Order =>
  Object.hasOwn(ORDERS, key) ? ORDERS[key as RunOrder] : bySetting(key.slice(1));

const column = (key: RunOrder, head: string, style: string, cellOf: TableColumn['cellOf']): TableColumn => ({
  key,
  head,
  style,
  cellOf,
});

export function tableColumns(rows: readonly RunRow[]): readonly TableColumn[] {
  const now = new Date();
  const hasNotes = rows.some(({ comment }) => comment);
  return [
    column('name', 'run', 'run', runCell),
    ...metricColumns(rows),
    column('claims', 'outcome', 'outcome', ({ outcome, problem }) => ({ text: outcome, title: problem })),
    ...settingColumns(rows).map(({ path, name }) => ({
      key: `.${path}`,
      head: name,
      title: path,
      style: 'setting',
      cellOf: (row: RunRow) => settingCell(row, path),
    })),
    ...(hasNotes ? [column('note', 'note', 'note', ({ comment = '' }) => ({ text: comment, title: comment }))] : []),
    column('started', 'started', 'detail first', (row) => ({ text: startOf(row, now) })),
    column('duration', 'duration', 'detail', ({ seconds }) => ({ text: formatDuration(1000 * seconds) })),
    column('file', 'file', 'detail', ({ file }) => ({ text: file })),
    column('id', 'id', 'detail', ({ id }) => ({ text: id })),
  ];
}

const runCell = ({ id, name, experiment, file }: RunRow): TableCell => ({
  text: name || experiment || id,
  title: `${name ? `${name}: ` : ''}${experiment} in ${file}`,
  request: { type: 'command', command: OPEN_COMMAND, ids: [id] },
});

/** The name of the metric is in the head if all runs have the same one. */
function metricColumns(rows: readonly RunRow[]): readonly TableColumn[] {
  const names = [...new Set(rows.flatMap(({ metric }) => metric?.name ?? []))];
  const hasRanges = rows.some((row) => metricEnds(row).length > 1);
  const head = names.length === 1 ? names[0] : 'result';
  const best = column('best', hasRanges ? `best ${head}` : head, 'result', (row) => ({
    text: [names.length > 1 && row.metric?.name, metricEnds(row)[0]].filter(Boolean).join(' '),
  }));
  const worst = column('worst', 'worst', 'result', (row) => ({ text: metricEnds(row).at(-1) ?? '' }));
  return names.length === 0 ? [] : hasRanges ? [best, worst] : [best];
}

function settingCell({ id, settings }: RunRow, path: string): TableCell {
  const { text = '', otherVersion } = settings[path] ?? {};
  if (!otherVersion) return { text, title: text };
  const { name, run } = otherVersion;
  return { text, title: `Show what has changed in ${name}`, request: { type: 'versions', name, ids: [id, run] } };
}
