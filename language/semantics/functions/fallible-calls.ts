/** A plan does not name a `fn` that is one expression, so a column lists those whose failure a report may have to explain. */

import type { Expr } from '../../../runtime/api/expr.ts';
import { LIST_CALLS } from '../../../runtime/base/expr/list-functions.ts';
import { subexpressions } from '../../../runtime/base/expr/walk.ts';
import { fnWithParams } from '../bodies/elaborate-fn.ts';

export function fallibleCalls(expr: Expr): readonly string[] {
  const names = subexpressions(expr).flatMap((part) =>
    part.op === 'apply' && canFail(part.body) ? (fnWithParams(part.params)?.name ?? []) : [],
  );
  return [...new Set(names)];
}

/** Arithmetic gives infinity or NaN instead. */
const canFail = (expr: Expr): boolean =>
  subexpressions(expr).some(
    (part) =>
      part.op === 'index' ||
      part.op === 'span' ||
      (part.op === 'binary' && part.operator === 'xor') ||
      (part.op === 'call' && LIST_CALLS.has(part.fn)) ||
      (part.op === 'apply' && canFail(part.body)),
  );
