/**
 * Evaluates a kind that reads no names only once. All points and checks then share one object, as do later versions of
 * the file while its declaration is not edited, so that what is cached for this object is not computed again.
 */
import type { Expr, Value } from '../../../runtime/api/expr.ts';
import { withShortCalls } from '../../../runtime/base/expr/call-declared.ts';
import { evaluate, type Scope } from '../../../runtime/base/expr/evaluate.ts';
import { namesIn } from '../../../runtime/base/expr/walk.ts';

/** `null` for a kind that reads names. */
const values = new WeakMap<Expr, Value | null>();

/** Returns the same as `evaluate`, unless a `fn` takes long. */
export function evaluateShared(expr: Expr, scope: Scope): Value {
  if (expr.op !== 'kind') return withShortCalls(() => evaluate(expr, scope));
  const known = values.get(expr);
  if (known) return known;
  const value = withShortCalls(() => evaluate(expr, scope));
  if (known === undefined) values.set(expr, namesIn(expr).size === 0 ? value : null);
  return value;
}
