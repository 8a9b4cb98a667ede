/**
 * Reads every table of measured collectives that has a size, a time or a bandwidth, and perhaps a number of ranks, by
 * the names and units in its head. Lines of other programs around it are passed over, and those above it may name the
 * collective and the ranks.
 */
import { numberCellIn } from '../../base/files/table-numbers.ts';
import { SUMMARY } from '../../base/files/table-points.ts';
import { contradictsRanks } from './identify.ts';
import type { Column, Role } from './log-columns.ts';
import { programIn, ranksIn, TITLE } from './log-context.ts';
import { type Cell, cellsIn, type Head, headIn, withStatistics, withUnits } from './log-lines.ts';
import { deviceIn } from './read-text.ts';
import { type RawRow, rowsOf } from './row-amounts.ts';
import type { Device, Row, Table } from './table.ts';

interface Open {
  /** The line of the head. */
  readonly line: number;
  readonly columns: readonly Column[];
  readonly delimiter: string | undefined;
  readonly program: string | undefined;
  readonly nRanks: number | undefined;
  readonly devices: readonly Device[];
  /** Whether times in place stand before those out of place. */
  readonly isInPlaceFirst: boolean;
  /** Whether a size is what each rank contributes, as in benchmarks of MPI. */
  readonly isShare: boolean;
  readonly rows: RawRow[];
}

/**
 * In the order of the file; empty if there is no such head.
 * @throws FileError for times without a unit
 */
export function readNamedColumns(text: string): readonly Table[] {
  const tables: Open[] = [];
  let program: string | undefined;
  let nRanks: number | undefined;
  const counts = new Set<number>();
  let devices: Device[] = [];
  let [isOther, isShare, isInPlaceFirst] = [false, false, false];
  let head: Head | undefined;

  const open = (line: number, { columns, delimiter }: Head): void => {
    tables.push({ line, columns, delimiter, program, nRanks, devices, isInPlaceFirst, isShare, rows: [] });
  };
  text.split('\n').forEach((content, index) => {
    const line = index + 1;
    const found = headIn(content);
    if (found) {
      head = isOther ? undefined : found;
      if (head) open(line, head);
      return;
    }
    const table = tables.at(-1);
    if (head && table) {
      const cells = cellsIn(content, head);
      const more = table.rows.length === 0 ? completed(head, cells) : undefined;
      if (more) {
        head = more;
        tables.pop();
        open(line, more);
        return;
      }
      if (isRow(cells, table.columns)) {
        table.rows.push({ line, cells: cells.map((cell) => cell.text) });
        return;
      }
    }
    readContext(content, line);
  });
  // The number can stand below the table.
  const [only, ...others] = counts;
  return tables.flatMap((table) => tablesOf(others.length === 0 ? { ...table, nRanks: table.nRanks ?? only } : table));

  function readContext(content: string, line: number): void {
    const device = deviceIn(content);
    if (device?.rank === 0) devices = [];
    if (device) devices.push(device);
    if (/\bout[- ]of[- ]place\b/i.test(content)) isInPlaceFirst = /^\W*in[- ]place\b/i.test(content);
    nRanks = ranksIn(content) ?? nRanks;
    if (nRanks !== undefined) counts.add(nRanks);
    const { osu, imb, ucc, pair } = TITLE.exec(content)?.groups ?? {};
    const title = osu ?? imb ?? ucc ?? pair;
    const named = programIn(title ?? content);
    if (title !== undefined) {
      isOther = named === undefined;
      isShare = named === 'all_gather' || named === 'alltoall';
      head = undefined;
    }
    if (named === undefined) return;
    program = named;
    // A name alone stands above the rows of its collective.
    if (head && /^\W*[\w-]+\W*$/.test(content)) open(line, head);
  }
}

/** The head with a line of units, or of `avg min max`, below it; `undefined` for another line. */
function completed(head: Head, cells: readonly Cell[]): Head | undefined {
  const own = cells.filter(({ text }) => text !== '');
  if (own.length === 0) return undefined;
  if (own.every(({ text }) => /^[([<][^\d)\]>]+[)\]>]$/.test(text))) return withUnits(head, own);
  const isStatistic = own.length > 1 && own.every(({ text }) => /^(?:avg|mean|min|max|median)$/i.test(text));
  return isStatistic
    ? withStatistics(
        head,
        own.map(({ text }) => text),
      )
    : undefined;
}

function isRow(cells: readonly Cell[], columns: readonly Column[]): boolean {
  const has = (...roles: readonly Role[]): boolean =>
    columns.some(({ role }, i) => role !== undefined && roles.includes(role) && numberCellIn(cells[i]?.text ?? ''));
  const size = columns.findIndex(({ role }) => role === 'size');
  if (SUMMARY.test(cells.find(({ text }) => text !== '')?.text ?? '')) return false;
  // Benchmarks of MPI also time messages without content.
  return has('size') && !/^0+(?!\S)/.test(cells[size]?.text ?? '') && has('time', 'algBandwidth', 'busBandwidth');
}

/** A table for each collective and number of ranks, if it has columns with these. */
function tablesOf(open: Open): readonly Table[] {
  const { columns, rows, line, devices, isShare } = open;
  if (rows.length === 0) return [];
  const valueIn = (row: RawRow, role: Role): string | undefined =>
    row.cells[columns.findIndex((one) => one.role === role)];
  const groups = new Map<string, RawRow[]>();
  for (const row of rows) {
    const key = `${valueIn(row, 'ranks') ?? ''} ${valueIn(row, 'collective') ?? ''}`;
    const group = groups.get(key);
    if (group) group.push(row);
    else groups.set(key, [row]);
  }
  return [...groups.values()].map((group): Table => {
    const [first] = group;
    const program = programIn(valueIn(first, 'collective') ?? '') ?? open.program;
    const nRanks = Number(valueIn(first, 'ranks')) || open.nRanks;
    const table: Table = {
      line: groups.size > 1 ? first.line : line,
      ...(program !== undefined && { program }),
      ...(isShare && { sizesAreShares: true }),
      perProcess: 1,
      devices,
      ...(nRanks && { nDevices: nRanks }),
      rows: rowsOf(group, { columns, delimiter: open.delimiter, line, fromLast: open.isInPlaceFirst }),
      ...(hasUnnamedRates(columns) && { hasUnnamedRates: true }),
      cutRows: [],
    };
    if (!contradictsRanks(table)) return table;
    // DeepSpeed prints the input of one rank as the size of an all-gather, and the bandwidths of the whole message.
    const whole = { ...table, rows: table.rows.map((row) => scaledRow(row, nRanks ?? 1)) };
    if (program === 'all_gather' && !isShare && !contradictsRanks(whole)) return whole;
    // Means of bandwidths differ from those that follow from the mean time.
    const unknown = { value: Number.NaN, error: 0 };
    return { ...table, rows: table.rows.map((row) => ({ ...row, busBandwidth: unknown })) };
  });
}

const hasUnnamedRates = (columns: readonly Column[]): boolean =>
  columns.every(
    ({ role, words }) => role !== 'time' && role !== 'busBandwidth' && !(role === 'algBandwidth' && /alg/.test(words)),
  );

const scaledRow = ({ size, algBandwidth: { value, error }, ...row }: Row, factor: number): Row => ({
  ...row,
  size: factor * size,
  algBandwidth: { value: factor * value, error: factor * error },
});
