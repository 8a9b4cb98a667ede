/**
 * Prepares the condition of `until` for one point: axes and columns over them are replaced by their values, so that
 * only metrics remain. The run then needs neither grid nor columns, and the condition is part of the hash of the point.
 */
import type { Expr, Value } from '../api/expr.ts';
import { EvaluationError, evaluate, isKindValue } from '../base/expr/evaluate.ts';
import { exprOfKind } from '../base/expr/expr-of-value.ts';
import { NoValue, type PointScope } from '../base/expr/point-scope.ts';
import { withPrimedVariables } from '../base/expr/substitute.ts';
import { mapParts, namesIn } from '../base/expr/walk.ts';

export interface NamesOfPoint {
  readonly isAxis: (name: string) => boolean;
  readonly columnOf: (name: string) => Expr | undefined;
}

/** @throws EvaluationError for metrics of other points, which have no value during this run. */
export function bindCondition(condition: Expr, scope: PointScope, names: NamesOfPoint): Expr {
  const isKnown = (name: string): boolean => {
    const column = names.isAxis(name) ? undefined : names.columnOf(name);
    return column ? [...namesIn(column)].every(isKnown) : names.isAxis(name);
  };
  const bind = (expr: Expr): Expr => {
    const value = [...namesIn(expr)].every(isKnown) ? valueIfAny(expr, scope) : undefined;
    if (value !== undefined) return toExpr(value);
    if (expr.op === 'name') {
      const column = names.columnOf(expr.name);
      return column ? bind(column) : expr;
    }
    if (expr.op === 'at' || expr.op === 'fold')
      throw new EvaluationError('`until` can only read metrics of its own run, not other points or aggregates');
    return mapParts(expr.op === 'comprehension' ? withPrimedVariables(expr) : expr, bind);
  };
  return [...namesIn(condition)].every(isKnown) ? toExpr(evaluate(condition, scope)) : bind(condition);
}

/** An error is left to the run, because it may be in a branch that is never taken. */
function valueIfAny(expr: Expr, scope: PointScope): Value | undefined {
  try {
    return evaluate(expr, scope);
  } catch (error) {
    if (error instanceof EvaluationError && !(error instanceof NoValue)) return undefined;
    throw error;
  }
}

/** Unlike `exprOfValue`, it keeps an infinite number as a literal, which the ids of stored runs contain. */
function toExpr(value: Value): Expr {
  if (typeof value !== 'object') return { op: 'literal', value };
  return isKindValue(value) ? exprOfKind(value) : { op: 'list', items: value.map(toExpr) };
}
