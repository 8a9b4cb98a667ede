/** Refuses traces that a run cannot store, and warns if the run ends before the second sample or test of its target. */

import type { Expr } from '../../../runtime/api/expr.ts';
import { checkTraceLength } from '../../../runtime/api/limits.ts';
import type { Column, Train } from '../../../runtime/api/plan.ts';
import { describeLength, RUN_LENGTH_CODE } from '../../../runtime/api/usage.ts';
import { namesRead } from '../../../runtime/base/expr/walk.ts';
import * as ast from '../../generated/ast.ts';
import type { Context } from '../context.ts';
import { replaceLikelyBy, simpleError, warning } from '../issues.ts';
import { picksOf, type Varied, valueAt } from '../values/picks.ts';

/**
 * `every` is the number of steps between two samples. A run that ends at a condition is only refused when it has kept
 * too many.
 */
export function checkTrace(
  { statements }: ast.Experiment,
  { stop }: Train,
  every: number,
  varied: readonly Varied[],
  columns: readonly Column[],
  context: Context,
): void {
  const line = statements.find((statement) => ast.isMeasure(statement) && statement.kind === 'trace');
  if (!line || stop.form !== 'steps') return;
  const nSteps = valuesOf(stop.count, varied, columns).reduce((a, b) => Math.max(a, b), 0);
  if (nSteps > 0 && every > nSteps) {
    const message = `\`every\` is ${every}, but the run has ${describeLength({ steps: nSteps, isExact: true })}`;
    context.report({ ...warning(RUN_LENGTH_CODE, message, 'lower `every`, or train longer'), spot: { node: line } });
  }
  const finding = checkTraceLength(nSteps, every);
  if (!finding) return;
  const { code, message, hint, every: fitting } = finding;
  const fix = replaceLikelyBy(`measure trace(every: ${fitting})`);
  context.report({ ...simpleError(code, message, hint, [fix]), spot: { node: line } });
}

/** Warns if `until … every` is longer than `within` at all points. */
export function checkTargetInterval(
  { interval }: ast.Train,
  { stop }: Train,
  varied: readonly Varied[],
  columns: readonly Column[],
  context: Context,
): void {
  if (!interval || stop.form !== 'until' || !stop.every || !stop.within) return;
  const nSteps = valuesOf(stop.within, varied, columns).reduce((a, b) => Math.max(a, b), 0);
  const every = valuesOf(stop.every, varied, columns).reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  if (!(nSteps > 0 && every > nSteps && Number.isFinite(every))) return;
  const length = describeLength({ steps: nSteps, isExact: false });
  const message = `\`every\` is ${every}, but the run has ${length}, so the target is only tested at its start and end`;
  context.report({ ...warning(RUN_LENGTH_CODE, message, 'lower `every`, or train longer'), spot: { node: interval } });
}

const valuesOf = (expr: Expr, varied: readonly Varied[], columns: readonly Column[]): number[] =>
  [...picksOf(varied, namesRead([expr], columns))]
    .map((pick) => valueAt(expr, pick, columns))
    .filter((value) => typeof value === 'number');
