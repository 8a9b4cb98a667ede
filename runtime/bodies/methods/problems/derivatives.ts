/** The derivative of a formula by one of its vectors, as a formula. */
import { applied, type Formula, type Operation } from '../loops/formula.ts';

/** Numbers that derivatives need. They follow those of the formula. */
export const CONSTANTS = [0, 1, 2] as const;

/** `nNumbers`: those of the formula. Returns `undefined` where the derivative is 0. */
export function derivativeOf(whole: Formula, vector: number, nNumbers: number): Formula | undefined {
  const [zero, one, two] = CONSTANTS.map((_, k): Formula => ({ number: nNumbers + k }));
  const chain = (a: Formula, b: Formula): Formula => (a === one ? b : b === one ? a : applied('chainRule', a, b));

  /** The derivative of an operation by its argument k. */
  function partial(
    result: Formula,
    { name, partials, derivative }: Operation,
    args: readonly Formula[],
    k: number,
  ): Formula {
    if (partials) return partials({ a: args[0], b: args[1], result, zero, one, two, op: applied })[k];
    if (!derivative) return zero;
    return { operation: { name: `${name} by ${k}`, apply: derivative(k) }, args: [result, ...args] };
  }

  function derive(formula: Formula): Formula | undefined {
    if (!('operation' in formula)) return 'vector' in formula && formula.vector === vector ? one : undefined;
    const { operation, args } = formula;
    const terms = args.flatMap((arg, k) => {
      const factor = partial(formula, operation, args, k);
      const inner = factor === zero ? undefined : derive(arg);
      return inner ? [chain(factor, inner)] : [];
    });
    return terms.length === 0 ? undefined : terms.reduce((sum, term) => applied('+', sum, term));
  }

  return derive(whole);
}
