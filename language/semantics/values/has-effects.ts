/** Finds the operands that must not be evaluated twice. */
import type { Expr } from '../../../runtime/api/expr.ts';
import { isRecursiveCall } from '../../../runtime/base/expr/call-names.ts';
import { type CallExpr, findCall, subexpressions } from '../../../runtime/base/expr/walk.ts';
import { isRandomCall } from '../../../runtime/bodies/functions/random-functions.ts';
import { wordNamed } from '../../../runtime/bodies/methods/words/words.ts';

/**
 * Whether an expression draws, sends, keeps a state or takes simulated time, also through a `fn`. A call of the `fn`
 * around it counts too, because that function is not known yet.
 */
export const hasEffects = (expr: Expr): boolean =>
  findCall(expr, isEffect) !== undefined || subexpressions(expr).some(isRecursiveCall);

function isEffect(call: CallExpr): boolean {
  const word = wordNamed(call.fn);
  if (!word) return isRandomCall(call);
  const { isRandom, sends, computes, evaluates, calls, keepsState, acceleratorWork } = word;
  return !word.isName && Boolean(isRandom || sends || computes || evaluates || calls || keepsState || acceleratorWork);
}
