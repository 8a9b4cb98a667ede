/** The values that an expression of results can take, as far as the records of its metrics tell before the run. */
import type { Expr, Value } from '../../../runtime/api/expr.ts';
import type { Column } from '../../../runtime/api/plan.ts';
import type { MetricRange, WatchSpec } from '../../../runtime/api/run.ts';
import { normalForm } from '../../../runtime/base/expr/normal-form.ts';
import { sameValue } from '../../../runtime/base/expr/same-value.ts';
import { mapParts, namesRead } from '../../../runtime/base/expr/walk.ts';
import { ANY, type Bounds, boundsOfOperator } from '../../../runtime/report/statistics/bounds.ts';
import { MONOTONIC } from '../../../runtime/report/statistics/directions.ts';
import type { Context } from '../context.ts';
import { type Pick, valueAt } from '../values/picks.ts';

export interface RangeScope {
  readonly pick: Pick;
  readonly columns: readonly Column[];
  readonly watches: Context['watches'];
  /** `undefined` if the name is no metric. */
  rangeOf(name: string, pick: Pick): MetricRange | undefined;
}

export const NO_PICK: Pick = { values: {}, nodes: {} };

/** `stepsTo`, `argmin` and `argmax` give a step. The other watches give a value of their expression. */
export const countsSteps = ({ fold, at }: WatchSpec): boolean => (fold ? fold.startsWith('arg') : !at);

/** Whether a value is too large for a fraction, but fits as a percentage. */
export const isPercentage = (value: number, [, high]: Bounds): boolean => high === 1 && value > 1 && value <= 100;

/** `undefined` if the expression reads results. Its names tell that much faster than a failed evaluation. */
export function valueBeforeRun(expr: Expr, { pick, columns }: RangeScope): Value | undefined {
  if (expr.op === 'literal') return expr.value;
  for (const name of namesRead([expr], columns)) {
    if (!Object.hasOwn(pick.values, name) && !columns.some((column) => column.name === name)) return undefined;
  }
  return valueAt(expr, pick, columns);
}

/** Whether two expressions have the same value at the pick, as `time` and `time[alg: ring]` have where `alg` is `ring`. */
export function areSameAt(a: Expr, b: Expr, scope: RangeScope): boolean {
  if (a.op === 'literal' || b.op === 'literal') return false;
  const { pick, columns } = scope;
  function simplified(expr: Expr): Expr {
    const column = expr.op === 'name' && columns.find(({ name }) => name === expr.name);
    if (column) return simplified(column.expr);
    const isHere = ([axis, part]: [string, Expr]): boolean => {
      const value = valueBeforeRun(part, scope);
      return value !== undefined && Object.hasOwn(pick.values, axis) && sameValue(value, pick.values[axis]);
    };
    // Within a selection or a fold, the point is another one.
    if (expr.op === 'at') return Object.entries(expr.axes).every(isHere) ? simplified(expr.target) : expr;
    return expr.op === 'fold' ? expr : mapParts(expr, simplified);
  }
  return JSON.stringify(simplified(a)) === JSON.stringify(simplified(b));
}

export function boundsBeforeRun(expr: Expr, scope: RangeScope): Bounds {
  const bounds = boundsOfPart(expr, scope);
  return bounds.some(Number.isNaN) ? ANY : bounds;
}

function boundsOfPart(expr: Expr, scope: RangeScope): Bounds {
  if (expr.op === 'name') {
    const column = scope.columns.find(({ name }) => name === expr.name);
    if (column) return boundsBeforeRun(normalForm(column.expr), scope);
    const watch = scope.watches.get(expr.name);
    if (watch) return countsSteps(watch) ? [0, Infinity] : boundsBeforeRun(normalForm(watch.condition), scope);
    const range = scope.rangeOf(expr.name, scope.pick);
    if (range) return [range.min ?? -Infinity, range.max ?? Infinity];
  }
  if (expr.op === 'at' || (expr.op === 'fold' && MONOTONIC.has(expr.fn))) {
    // Other points have other values of the axes.
    return boundsBeforeRun(expr.target, { ...scope, pick: NO_PICK });
  }
  if (expr.op === 'apply' && expr.better) return boundsBeforeRun(expr.args[0], scope);
  if (expr.op === 'unary' && expr.operator === '-')
    return boundsOfOperator('-', [0, 0], boundsBeforeRun(expr.value, scope));
  if (expr.op === 'binary' && ['-', '/'].includes(expr.operator) && areSameAt(expr.left, expr.right, scope))
    return expr.operator === '-' ? [0, 0] : [1, 1];
  if (expr.op === 'binary' && ['+', '-', '*', '/'].includes(expr.operator))
    return boundsOfOperator(expr.operator, boundsBeforeRun(expr.left, scope), boundsBeforeRun(expr.right, scope));
  const value = valueBeforeRun(expr, scope);
  return typeof value === 'number' ? [value, value] : ANY;
}

/** The result of a comparison if it is the same for all values within the bounds. */
export function certainResult(operator: string, left: Bounds, right: Bounds): boolean | undefined {
  if (operator === '>' || operator === '>=') return certainResult(operator.replace('>', '<'), right, left);
  const [isBelow, isAbove] = [left[1] < right[0], left[0] > right[1]];
  if (operator === '<') return isBelow ? true : left[0] >= right[1] ? false : undefined;
  if (operator === '<=') return isAbove ? false : left[1] <= right[0] ? true : undefined;
  if (isBelow || isAbove) return operator === '!=';
  return [...left, ...right].every((bound) => bound === left[0]) ? operator === '==' : undefined;
}
