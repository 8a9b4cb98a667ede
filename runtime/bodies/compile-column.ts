/** Evaluates arithmetic for a block of iterations of a loop at once, so that the interpreter's overhead is paid per block. */
import type { BinaryOperator, Expr } from '../api/expr.ts';
import { type Slots, slotOf } from './compile-expr.ts';
import type { Frame } from './interpreter.ts';

/** Iterations in a block. Its columns stay in the L1 cache. */
export const BLOCK = 256;

/** The values of an expression for the first `n` values of the loop variable; NaN if it is not a number. Valid until the next call. */
export type Column = (frame: Frame, variable: Float64Array, n: number) => Float64Array;

type Kernel = (out: Float64Array, a: Float64Array, b: Float64Array, n: number) => void;

/** The formulas of `arithmetic`, for operators that cannot throw. */
const KERNELS: Partial<Record<BinaryOperator, Kernel>> = {
  '+': (out, a, b, n) => {
    for (let i = 0; i < n; i++) out[i] = a[i] + b[i];
  },
  '-': (out, a, b, n) => {
    for (let i = 0; i < n; i++) out[i] = a[i] - b[i];
  },
  '*': (out, a, b, n) => {
    for (let i = 0; i < n; i++) out[i] = a[i] * b[i];
  },
  div: (out, a, b, n) => {
    for (let i = 0; i < n; i++) out[i] = Math.floor(a[i] / b[i]);
  },
  mod: (out, a, b, n) => {
    for (let i = 0; i < n; i++) out[i] = a[i] - b[i] * Math.floor(a[i] / b[i]);
  },
};

/** `name` is the loop variable. Returns `undefined` if the expression has other parts than names, literals and these operators. */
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
  const kernel = KERNELS[expr.operator];
  const [left, right] = [expr.left, expr.right].map((side) => compileColumn(side, name, slots));
  if (!kernel || !left || !right) return undefined;
  return (frame, variable, n) => {
    kernel(out, left(frame, variable, n), right(frame, variable, n), n);
    return out;
  };
}
