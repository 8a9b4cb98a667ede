/** Evaluates arithmetic for a block of iterations of a loop at once, so that the interpreter's overhead is paid per block. */
import type { Expr } from '../api/expr.ts';
import { type Slots, slotOf } from '../base/compiler/compile-expr.ts';
import type { Frame } from '../base/compiler/interpreter.ts';
import { OPERATORS } from '../base/expr/operators.ts';

/** Iterations in a block. Its columns stay in the L1 cache. */
export const BLOCK = 256;

/** The values of an expression for the first `n` values of the loop variable; NaN if it is not a number. Valid until the next call. */
export type Column = (frame: Frame, variable: Float64Array, n: number) => Float64Array;

/** `name` is the loop variable. Returns `undefined` if the expression has other parts than names, literals and operators with a kernel. */
export function compileColumn(expr: Expr, name: string, slots: Slots): Column | undefined {
  if (expr.op === 'name' && expr.name === name) return (_, variable) => variable;
  const out = new Float64Array(BLOCK);
  const broadcast = (value: unknown): Float64Array =>
    Object.is(out[0], value) ? out : out.fill(typeof value === 'number' ? value : Number.NaN);
  if (expr.op === 'literal') return () => broadcast(expr.value);
  if (expr.op === 'name') {
    const slot = slotOf(slots, expr.name);
    return (frame) => broadcast(frame[slot]);
  }
  if (expr.op !== 'binary') return undefined;
  const kernel = OPERATORS[expr.operator]?.kernel;
  const [left, right] = [expr.left, expr.right].map((side) => compileColumn(side, name, slots));
  if (!kernel || !left || !right) return undefined;
  return (frame, variable, n) => {
    kernel(out, left(frame, variable, n), right(frame, variable, n), n);
    return out;
  };
}
