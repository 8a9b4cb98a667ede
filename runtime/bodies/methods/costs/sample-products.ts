/** The costs of `features(data) @ w` in a loss, which copies no samples and skips the zeros of sparse data. */
import type { Instruction, Variable } from '../program.ts';
import { PRODUCT } from '../words/matrices.ts';
import { shapeIn } from './average-step.ts';

/** ns per stored feature, for the product and its gradient. */
const PER_ENTRY = 2;

/**
 * The returned function must see the instructions in order. It gives the ns of those that only pass on a sample matrix or
 * multiply it by a vector, and `undefined` for all others.
 */
export function createSampleCosts(): (
  one: Instruction,
  args: readonly unknown[],
  result: unknown,
) => number | undefined {
  /** The stored features of a row, by the name of the variable. */
  const matrices = new Map<Variable['name'], number | undefined>();
  return (one, args, result) => {
    if (one.do !== 'set' && one.do !== 'call') return undefined;
    const shape = shapeIn(result);
    const ofFactor = one.do === 'call' && one.word === PRODUCT ? matrices.get(one.args[0].name) : undefined;
    const aliased = one.do === 'set' && one.value.op === 'name' ? matrices.get(one.value.name) : undefined;
    const stored = one.do === 'call' ? one.word.storedPerRow?.(args as never) : aliased;
    matrices.set(one.target.name, stored);
    if (stored !== undefined) return 0;
    return ofFactor !== undefined && shape?.columns === 1 ? PER_ENTRY * shape.rows * ofFactor : undefined;
  };
}
