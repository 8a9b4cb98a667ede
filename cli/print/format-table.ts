/**
 * A report as a table. A column with values of similar size has one unit in its head; otherwise each cell has its own.
 */

import type { Cell, ExperimentReport } from '../../runtime/api/report.ts';
import { shownValue } from '../../runtime/base/expr/shown-value.ts';
import { bestUnit, formatNumber, formatWithInterval, shownUnit } from '../../runtime/base/units/format.ts';
import { boundIn, markBound, withBounds } from '../../runtime/charts/tables/bound-marks.ts';
import {
  cellText,
  intervalIn,
  lowerBoundIn,
  type ShownColumn,
  withUnitSystems,
} from '../../runtime/charts/tables/seed-means.ts';
import { COLUMN_FRAME, type DrawnColumn, drawTable, widthOf } from './draw-table.ts';

/** Largest ratio of the values of a column with one unit: with four digits, the smallest value still has one. */
const ALIKE = 1000;

export interface TableOptions {
  readonly colors: boolean;
  /** Width of a line in characters; unlimited if absent. */
  readonly width?: number;
}

/** Leaves out metrics that do not fit into the width, and lists them below. */
export function formatTable(
  report: ExperimentReport,
  { colors, width = Number.POSITIVE_INFINITY }: TableOptions,
): string {
  const { axes, metrics, rows } = withBounds(report);
  const columns = [...axes, ...withUnitSystems(metrics, rows)].map((column) => formatColumn(column, rows));
  const [shown, hidden] = fitting(columns, width);
  const names = hidden.map((column) => column.name).join(', ');
  return `${drawTable(shown, rows.length, colors)}${names && `too wide to show: ${names}\n`}`;
}

/** Columns that are left out, in this order, if the table is too wide. */
const OPTIONAL_COLUMNS: readonly string[] = [
  'staleness95',
  'medianStaleness',
  'communicationTime',
  'exposedCommunication',
  'bytesSent',
  'idleShare',
  'computeTime',
  'staleness',
  'maxLinkUtilization',
  'meanLinkUtilization',
  'stepsPerPhase',
  'timeLowerBound',
  'algBandwidth',
  'efficiency',
  'busBandwidth',
];

function fitting(columns: readonly TableColumn[], width: number): readonly [TableColumn[], TableColumn[]] {
  const fullWidth = (column: TableColumn) => widthOf(column) + COLUMN_FRAME;
  let total = columns.reduce((sum, column) => sum + fullWidth(column), 1);
  const hidden = new Set<TableColumn>();
  for (const name of OPTIONAL_COLUMNS) {
    const column = columns.find((candidate) => candidate.name === name);
    if (total <= width || !column) continue;
    hidden.add(column);
    total -= fullWidth(column);
  }
  return [columns.filter((column) => !hidden.has(column)), columns.filter((column) => hidden.has(column))];
}

interface TableColumn extends DrawnColumn {
  readonly name: string;
}

function formatColumn(column: ShownColumn, rows: ExperimentReport['rows']): TableColumn {
  const { name } = column;
  const unit = shownUnit(column);
  const cells = rows.map((row) => row[name] ?? lowerBoundIn(row, name) ?? null);
  const sizes = cells.flatMap((cell) => (typeof cell === 'number' && cell !== 0 ? [Math.abs(cell)] : []));
  const largest = sizes.reduce((a, b) => Math.max(a, b), 0);
  const smallest = sizes.reduce((a, b) => Math.min(a, b), largest);
  const shared = largest <= ALIKE * smallest ? bestUnit(largest, unit) : undefined;
  const print = (cell: Cell, row: number): string => {
    if (cell === null) return '';
    if (typeof cell !== 'number') return String(shownValue(cell, column));
    if (!shared) return cellText(rows[row], column);
    const interval = intervalIn(rows[row], name);
    const text = interval
      ? formatWithInterval(cell / shared.factor, interval / shared.factor)
      : formatNumber(cell / shared.factor);
    return rows[row][name] === null ? `> ${text}` : markBound(text, boundIn(rows[row], name));
  };
  return {
    name,
    head: shared ? `${name} [${shared.symbol}]` : name,
    cells: cells.map(print),
    align: cells.some((cell) => typeof cell === 'string') ? 'left' : 'right',
  };
}
