/** Explains the cells that are empty because their evaluation has failed, with one warning for each cause. */

import type { Expr } from '../api/expr.ts';
import type { Experiment } from '../api/plan.ts';
import type { EvaluationWarning } from '../api/report.ts';
import type { SummaryRecord } from '../api/run.ts';
import { isDeclaredCall } from '../base/expr/call-names.ts';
import type { EvaluationError } from '../base/expr/evaluation-error.ts';
import { findCall, namesIn } from '../base/expr/walk.ts';
import { groupBy } from '../base/group-by.ts';
import { counted } from './answers/words.ts';
import { figuresOf } from './asked-columns.ts';
import type { Results } from './results.ts';
import { cellOf } from './rows.ts';

export interface FailedCell {
  /** Absent for an expression of a chart. */
  readonly column?: string;
  readonly record: SummaryRecord;
  readonly error: EvaluationError;
}

export function evaluationWarnings(
  ofRows: readonly FailedCell[],
  results: Results,
  experiment: Experiment,
): readonly EvaluationWarning[] {
  // A function need not accept the values of a diverged run.
  const cells = [...ofRows, ...failuresInCharts(results, experiment)].filter(({ record }) => !record.metrics.diverged);
  const explained = cells.map((cell) => ({ ...cell, reason: reasonOf(cell, results) }));
  return [...groupBy(explained, ({ reason }) => withoutNumbers(reason)).values()].map((same) => {
    const [{ record, reason, column }] = same;
    const columns = [...new Set(same.flatMap((cell) => cell.column ?? []))];
    const calls = NAMES_FUNCTION.test(reason) ? undefined : results.columns.find(({ name }) => name === column)?.calls;
    const subject = columns.length > 0 ? listed(columns) : 'a chart';
    const point = results.describePoint(record.point);
    const nOthers = new Set(same.map((cell) => cell.record)).size - 1;
    const where = point ? ` at ${point}${nOthers > 0 ? ` and in ${counted(nOthers, 'other run')}` : ''}` : '';
    const message = `${subject} could not be computed${calls ? ` with ${listed(calls)}` : ''}${where}: ${reason}`;
    return { columns, message };
  });
}

const NAMES_FUNCTION = /^in `/;

const listed = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(' and ');

/** `found 7` and `found 8` have one cause. */
const withoutNumbers = (reason: string): string => reason.replace(/-?\b\d[\d.]*(e[+-]?\d+)?/g, '');

/** Rows evaluate a form in which functions are written out. The column itself has their names. */
function reasonOf({ column, record, error }: FailedCell, { rawScopeAt }: Results): string {
  let reason = error.message;
  if (column === undefined || NAMES_FUNCTION.test(reason)) return reason;
  cellOf({ op: 'name', name: column }, rawScopeAt(record.point, record.repeat), ({ message }) => {
    if (message.endsWith(reason)) reason = message;
  });
  return reason;
}

/** The calls in charts, at the end of each run. */
function failuresInCharts(
  { finished, rawScopeAt }: Results,
  { charts, computed = [] }: Experiment,
): readonly FailedCell[] {
  const hasCall = (expr: Expr): boolean =>
    findCall(expr, isDeclaredCall) !== undefined || computed.some(({ name }) => namesIn(expr).has(name));
  const cells: FailedCell[] = [];
  for (const expr of charts.flatMap(figuresOf).filter(hasCall)) {
    for (const record of finished) {
      if (record?.type !== 'summary') continue;
      cellOf(expr, rawScopeAt(record.point, record.repeat), (error) => cells.push({ record, error }));
    }
  }
  return cells;
}
