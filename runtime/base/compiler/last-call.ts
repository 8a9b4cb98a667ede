/** Keeps the result of a call of a `fn` while its arguments stay the same, so that a loop or a training computes it once. */
import { isDeclaredCall } from '../expr/call-names.ts';
import { FUNCTIONS } from '../expr/functions.ts';
import { LIST_CALLS } from '../expr/list-functions.ts';
import { type CallExpr, findCall } from '../expr/walk.ts';
import type { BodyRuntime } from './compile-expr.ts';
import { type Frame, spend } from './interpreter.ts';
import { copied, sizeOfList } from './list-memory.ts';

/** Takes a new frame that begins with the arguments. */
export type Invoke = (frame: Frame) => unknown;

/** Calls with fewer statements than this, or than their lists have items, take no longer than the copies. */
const MIN_STATEMENTS = 64;
/** Limits the memory of a kept call. */
const MAX_ITEMS = 100_000;

/** Whether the result follows from the arguments. For a `fn`, the calls in its definition must be tested too. */
export const isPureCall = (call: CallExpr): boolean =>
  isDeclaredCall(call) || LIST_CALLS.has(call.fn) || FUNCTIONS.some(({ name }) => name === call.fn);

export function withLastResult(call: CallExpr, invoke: Invoke, runtime: BodyRuntime): Invoke {
  const { interpreter, functions, statementWatcher } = runtime;
  const { definition } = call;
  if (!definition || statementWatcher) return invoke;
  // Plugins and the functions of a body may be random, or keep a state.
  const isImpure = (one: CallExpr): boolean => Object.hasOwn(functions, one.fn) || !isPureCall(one);
  let isPure: boolean | undefined;
  let last: { readonly args: unknown; readonly result: unknown; readonly size: number } | undefined;
  return (frame) => {
    // The function may assign its parameters, but it changes only copies of their lists.
    const args = frame.slice(0, call.args.length);
    if (last && areEqual(args, last.args)) {
      spend(interpreter, last.size);
      return copied(last.result);
    }
    const { left } = interpreter;
    const result = invoke(frame);
    const nStatements = left - interpreter.left;
    last = undefined;
    if (nStatements < MIN_STATEMENTS || interpreter.onCall) return result;
    isPure ??= !findCall({ ...call, args: [] }, isImpure);
    const size = sizeOfList([args, result]);
    if (isPure && size <= Math.min(nStatements, MAX_ITEMS)) last = { args: copied(args), result: copied(result), size };
    return result;
  };
}

function areEqual(a: unknown, b: unknown): boolean {
  if (!Array.isArray(a) || !Array.isArray(b)) return typeof a !== 'object' && Object.is(a, b);
  return a.length === b.length && a.every((item, i) => areEqual(item, b[i]));
}
