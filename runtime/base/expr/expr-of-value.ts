/** Converts a value back to an expression, such as the topology that a function returns. */
import type { Expr, KindExpr, KindValue, Value } from '../../api/expr.ts';
import { isKindValue } from './evaluate.ts';

export function exprOfKind({ args, ...kind }: KindValue): KindExpr {
  const exprs = Object.entries(args).map(([name, value]) => [name, exprOfValue(value as Value)] as const);
  return { op: 'kind', ...kind, args: Object.fromEntries(exprs) };
}

export function exprOfValue(value: Value): Expr {
  // JSON has no infinite numbers and no NaN.
  if (typeof value === 'number' && !Number.isFinite(value))
    return { op: 'binary', operator: '/', left: exprOfValue(Math.sign(value) || 0), right: exprOfValue(0) };
  if (typeof value !== 'object') return { op: 'literal', value };
  return isKindValue(value) ? exprOfKind(value) : { op: 'list', items: value.map(exprOfValue) };
}
