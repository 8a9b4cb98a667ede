/** Refuses traces that a run cannot store. */
import { checkTraceLength } from '../../../runtime/api/limits.ts';
import type { Column, Train } from '../../../runtime/api/plan.ts';
import * as ast from '../../generated/ast.ts';
import { namesRead } from '../check-experiment.ts';
import type { Context } from '../context.ts';
import { replaceLikelyBy, simpleError } from '../issues.ts';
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
  const finding = checkTraceLength(nSteps, every);
  if (!finding) return;
  const { code, message, hint, every: fitting } = finding;
  const fix = replaceLikelyBy(`measure trace(every: ${fitting})`);
  context.report({ ...simpleError(code, message, hint, [fix]), spot: { node: line } });
}
