/** Records how values follow from the weights of a problem, and carries the gradient of the loss back through them. */
import type { Expr } from '../../../api/expr.ts';
import { byComponent } from '../loops/by-component.ts';
import { applied, type Formula, type Split, splitFormula } from '../loops/formula.ts';
import { commonShape, createTensor, reshape, type Shape, stridesOf, type Tensor, tensorOn } from '../tensor.ts';
import { CONSTANTS, derivativeOf } from './derivatives.ts';

/** Components of a tensor from the pool. Larger ones are checked against the limit of all tensors. */
const MAX_POOLED = 2 ** 20;

export interface Tape {
  /** Formulas that are only differentiated. Their values are left at 0. */
  readonly skipped: ReadonlySet<Expr> | undefined;
  /** Whether a value depends on the weights. */
  has(value: unknown): boolean;
  /** The array to which the gradient by a value is added; `undefined` if it does not depend on the weights. */
  gradientOf(value: unknown): Float64Array | undefined;
  /** `back` adds the gradient by the value to those by its operands. Weights have none. */
  record(value: Tensor, back?: (by: Float64Array) => void, gradient?: Float64Array): void;
  /** A tensor with arbitrary components. It is valid until another tape uses the same pool. */
  allocate(shape: Shape): Tensor;
  /** Carries the gradient of `loss` back to the weights. */
  rewind(loss: unknown): void;
}

/** Arrays in the order in which a tape has requested them. The next tape usually requests the same lengths. */
export type ArrayPool = Float64Array[];

export function createTape(pool: ArrayPool = [], skipped?: ReadonlySet<Expr>): Tape {
  let nUsed = 0;
  function take(length: number): Float64Array {
    const index = nUsed++;
    const old: Float64Array | undefined = pool[index];
    if (old?.length === length) return old;
    pool[index] =
      old && old.buffer.byteLength >= 8 * length ? new Float64Array(old.buffer, 0, length) : new Float64Array(length);
    return pool[index];
  }
  const gradients = new Map<unknown, Float64Array>();
  const steps: (() => void)[] = [];
  return {
    skipped,
    has: (value) => gradients.has(value),
    gradientOf: (value) => gradients.get(value),
    record(value, back, gradient = take(value.data.length).fill(0)) {
      gradients.set(value, gradient);
      if (back) steps.push(() => back(gradient));
    },
    allocate({ rows, columns }) {
      if (rows * columns <= MAX_POOLED) return tensorOn(take(rows * columns), rows, columns);
      const tensor = createTensor();
      reshape(tensor, rows, columns);
      return tensor;
    },
    rewind(loss) {
      gradients.get(loss)?.fill(1);
      for (const step of steps.reverse()) step();
    },
  };
}

export interface Differentiable extends Omit<Split, 'formula'> {
  /** A new tensor with the result, which is recorded if an operand is. */
  apply(operands: readonly Tensor[], numbers: readonly number[], tape: Tape): Tensor;
}

export function differentiable(expr: Expr, isVector: (name: string) => boolean): Differentiable {
  const { formula, vectors, numbers } = splitFormula(expr, isVector);
  const forward = byComponent(formula);
  const by = { vector: vectors.length };
  const loopsWith = (value: Formula) =>
    vectors.map((_, k) => {
      const derivative = derivativeOf(formula, k, numbers.length, value);
      if (!derivative) return undefined;
      const product = applied('chainRule', by, derivative);
      return { write: byComponent(product), add: byComponent(applied('+', { vector: vectors.length + 2 }, product)) };
    });
  // The derivatives of `tanh` and `exp` read the result, unless it was skipped.
  const [recomputing, reading] = [formula, { vector: vectors.length + 1 }].map(loopsWith);
  const term = createTensor();
  const all = Float64Array.of(...numbers.map(() => 0), ...CONSTANTS);
  const withConstants = (given: readonly number[]): Float64Array => {
    for (let k = 0; k < given.length; k++) all[k] = given[k];
    return all;
  };
  return {
    vectors,
    numbers,
    apply(operands, given, tape) {
      const out = tape.allocate(commonShape(operands));
      const isSkipped = tape.skipped?.has(expr);
      if (isSkipped) out.data.fill(0);
      else forward(out, operands, withConstants(given));
      if (!operands.some(tape.has)) return out;
      tape.record(out, (gradient) => {
        const byResult = tensorOn(gradient, out.rows, out.columns);
        for (let k = 0; k < operands.length; k++) {
          const into = tape.gradientOf(operands[k]);
          const loops = (isSkipped ? recomputing : reading)[k];
          if (!into || !loops) continue;
          if (into.length === gradient.length) {
            const sum = tensorOn(into, out.rows, out.columns);
            loops.add(sum, [...operands, byResult, out, sum], withConstants(given));
          } else {
            loops.write(term, [...operands, byResult, out], withConstants(given));
            addRepeated(into, operands[k], term);
          }
        }
      });
      return out;
    },
  };
}

/** An operand whose row or column was repeated gets the sum over the repetitions. */
function addRepeated(into: Float64Array, operand: Tensor, { data, rows, columns }: Tensor): void {
  const [perRow, perColumn] = stridesOf(operand);
  for (let i = 0; i < rows; i++) {
    for (let j = 0; j < columns; j++) into[i * perRow + j * perColumn] += data[i * columns + j];
  }
}
