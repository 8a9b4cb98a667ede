/** The default of a parameter that reads earlier parameters, at one call. */
import type { Expr } from '../../../runtime/api/expr.ts';
import { mapParts, namesIn } from '../../../runtime/base/expr/walk.ts';

/** It becomes a function of the arguments, so that each of them is evaluated once in it. */
export function defaultWith(expr: Expr, args: ReadonlyMap<string, Expr>): Expr {
  const params = [...namesIn(expr)].filter((name) => args.has(name));
  if (params.length === 0) return expr;
  if (expr.op === 'kind') return mapParts(expr, (arg) => defaultWith(arg, args));
  const values = params.map((name) => args.get(name) as Expr);
  return expr.op === 'name' ? values[0] : { op: 'apply', params, args: values, body: expr };
}
