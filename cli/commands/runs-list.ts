/** `syncline runs list`: a row for each stored run, with the settings that differ as columns. */
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import { formatDuration } from '../../runtime/base/units/time-left.ts';
import { readPart, statOf } from '../../runtime/host/files/plain-files.ts';
import { damageOfRecords } from '../../runtime/host/runs/damage.ts';
import { describeStored, storedSettings } from '../../runtime/host/runs/describe-stored.ts';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import type { ProjectStore } from '../../runtime/host/runs/project-store.ts';
import { metricText, type RunRow, runRows } from '../../runtime/host/runs/run-rows.ts';
import {
  bySetting,
  filterRows,
  isNamed,
  ORDERS,
  type Order,
  type RunOrder,
  unknownSettings,
} from '../../runtime/host/runs/select-rows.ts';
import { type SettingColumn, settingColumns } from '../../runtime/host/runs/settings/setting-columns.ts';
import { drawTable } from '../print/draw-table.ts';

export interface ListOptions {
  readonly format: string;
  /** A key of `ORDERS`, or the name of a setting. */
  readonly sort: string;
  readonly filter?: string;
}

type Column = readonly [head: string, cellOf: (row: RunRow) => string];

const FIRST_COLUMNS: readonly Column[] = [
  ['id', ({ id }) => id],
  ['run', ({ name, experiment, pinned }) => `${name || experiment}${pinned ? ' (pinned)' : ''}`],
];

const LAST_COLUMNS: readonly Column[] = [
  ['best to worst point', metricText],
  ['outcome', ({ outcome }) => outcome],
  ['started', ({ started }) => localTime(new Date(started))],
  ['duration', ({ seconds }) => formatDuration(1000 * seconds)],
  ['note', ({ comment = '' }) => comment],
];

/** `2026-12-21 14:05` */
const localTime = (date: Date): string =>
  new Date(date.getTime() - 60_000 * date.getTimezoneOffset()).toJSON()?.slice(0, 16).replace('T', ' ') ?? '';

export function listRuns(
  store: ProjectStore,
  { sort, filter, format }: ListOptions,
  { stdout, stderr, colors }: Environment,
): ExitCode {
  if (format !== 'table' && format !== 'json')
    throw new UsageError(`expected the format table or json for the list of runs, found ${format}`);
  const all = runRows(describedRuns(store));
  const rows = filterRows(all, filter);
  const settings = settingColumns(rows);
  rows.sort(orderNamed(sort, settings, all));
  if (format === 'json') stdout.write(`${JSON.stringify(rows.map(asJson), null, 2)}\n`);
  else if (rows.length === 0) stderr.write(`${whyEmpty(all, filter)}\n`);
  else {
    const ofSettings = settings.map(({ path, name }): Column => [name, (row) => row.settings[path]?.text ?? '']);
    const ofFiles: Column[] = new Set(rows.map(({ file }) => file)).size > 1 ? [['file', ({ file }) => file]] : [];
    const columns = [...FIRST_COLUMNS, ...ofFiles, ...ofSettings, ...LAST_COLUMNS]
      .map(([head, cellOf]) => ({ head, cells: rows.map(cellOf), align: 'left' as const }))
      .filter(({ cells }) => cells.some(Boolean));
    stdout.write(drawTable(columns, rows.length, colors));
  }
  return 0;
}

function whyEmpty(all: readonly RunRow[], filter: string | undefined): string {
  if (all.length === 0) return 'there are no runs to list';
  const [unknown] = unknownSettings(all, filter);
  return `no run matches the filter${unknown ? `; none has a setting \`${unknown}\`` : ''}`;
}

function orderNamed(name: string, columns: readonly SettingColumn[], rows: readonly RunRow[]): Order {
  if (Object.hasOwn(ORDERS, name)) return ORDERS[name as RunOrder];
  const paths = [...columns.map(({ path }) => path), ...rows.flatMap(({ settings }) => Object.keys(settings))];
  const found = paths.find((path) => isNamed(path, name));
  if (found !== undefined) return bySetting(found);
  const known = [...Object.keys(ORDERS), ...columns.map((column) => column.name)];
  throw new UsageError(`there is no column or setting \`${name}\` to sort by; choose one of ${known.join(', ')}`);
}

/** Settings are given by their paths: a single number in base units, and everything else as text. */
function asJson({ settings, verdict: _, nFailures: __, edits: ___, ...row }: RunRow): object {
  const values = Object.entries(settings).map(([path, { numbers, text }]) => [
    path,
    numbers?.length === 1 ? numbers[0] : text,
  ]);
  return { ...row, settings: Object.fromEntries(values) };
}

/** Of the runs of earlier versions, so many are read in full for their outcomes, and so many bytes. */
const READ_IN_FULL = { nRuns: 50, bytes: 2e6 };
/** B at the start of a file that usually contain its header. */
const HEADER_BYTES = 2 ** 16;

/** Versions up to 0.6.0 stored no settings and outcomes. The store is not changed. */
function describedRuns(store: ProjectStore): readonly PastRun[] {
  const left = { ...READ_IN_FULL };
  return store.list().map((run) => {
    if (run.settings || run.isReal || run.state === 'damaged') return run;
    const file = store.fileOf(run.id, 'jsonl');
    const size = statOf(file)?.size ?? 0;
    if (run.state === 'done' && left.nRuns > 0 && size <= left.bytes) {
      left.nRuns--;
      left.bytes -= size;
      const records = readPart(file, 0, size);
      const problem = damageOfRecords(run, records);
      return problem ? { ...run, state: 'damaged', problem } : { ...run, ...describeStored(records) };
    }
    const start = readPart(file, 0, Math.min(size, HEADER_BYTES));
    const [header] = (start.includes('\n') ? start : readPart(file, 0, size)).split('\n', 1);
    return { ...run, settings: storedSettings(header) };
  });
}
