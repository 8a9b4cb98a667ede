/** Refuses traces that a run cannot store, and warns if the run ends before the second sample. */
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
  let nSteps = 0;
  for (const pick of picksOf(varied, namesRead([stop.count], columns))) {
    const value = valueAt(stop.count, pick, columns);
    if (typeof value === 'number') nSteps = Math.max(nSteps, value);
  }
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
