/**
 * Arithmetic on ordinary arrays with vector instructions. Despite the copies, it is several times faster than a loop in
 * JavaScript. Each operation is correctly rounded, so both give the same bits.
 */
import { partOf, SCRATCH_LENGTH, scratchMemory, scratchPointer } from './scratch.ts';

/** Operands are indices into the vectors and the numbers of a call. */
export type Term =
  | { readonly vector: number }
  | { readonly number: number }
  | { readonly operation: { readonly name: string }; readonly args: readonly Term[] };

/** `out` may be one of the vectors. Returns `false` and writes nothing if a plain loop should be used. */
export type Elementwise = (out: Float64Array, vectors: readonly Float64Array[], numbers: Float64Array) => boolean;

/** In the order of their codes in the kernel. `chainRule` is a product that is 0 if either factor is. */
const OPERATIONS = ['+', '-', '*', '/', 'square', 'sqrt', 'abs', 'negated', 'min', 'max', 'chainRule'];
/** With fewer elements, the calls take longer than a plain loop. */
export const MIN_ELEMENTWISE_LENGTH = 128;
/** Elements of each vector that are copied at once. */
const BLOCK = 2048;
/** Elements in a pass of the kernel's loop. A number is repeated this many times. */
const LANES = 8;
const INTEGERS_PER_INSTRUCTION = 6;

/** Positions are indices of the scratch memory. */
interface Layout {
  readonly instructions: Int32Array;
  readonly instructionsAt: number;
  readonly resultAt: number;
  readonly vectors: readonly Input[];
  readonly numbers: readonly Input[];
}

interface Input {
  readonly index: number;
  readonly at: number;
}

/** `undefined` if the kernel lacks one of the operations, or the room. */
export function compileElementwise(term: Term): Elementwise | undefined {
  const layout = 'args' in term ? layoutOf(term) : undefined;
  if (!layout) return undefined;
  const { instructions, instructionsAt, resultAt } = layout;
  let result: Float64Array | undefined;
  return (out, vectors, numbers) => {
    const scratch = out.length >= MIN_ELEMENTWISE_LENGTH && scratchMemory();
    if (!scratch) return false;
    const memory = scratch.numbers;
    scratch.integers.set(instructions, 2 * instructionsAt);
    for (const { index, at } of layout.numbers) for (let i = 0; i < LANES; i++) memory[at + i] = numbers[index];
    for (let from = 0; from < out.length; from += BLOCK) {
      const count = Math.min(BLOCK, out.length - from);
      for (const { index, at } of layout.vectors) memory.set(partOf(vectors[index], from, count), at);
      scratch.kernels.elementwise(
        scratchPointer(instructionsAt),
        instructions.length / INTEGERS_PER_INSTRUCTION,
        count,
      );
      if (result?.length !== count) result = partOf(memory, resultAt, count);
      out.set(result, from);
    }
    return true;
  };
}

/** Equal operands have one key, and so have the parts that a derivative uses several times. */
const keyOf = (term: Term): unknown => ('vector' in term ? term.vector : term);

function layoutOf(whole: Term): Layout | undefined {
  const nUses = new Map<unknown, number>();
  const ordered: Term[] = [];
  function visit(term: Term): void {
    const count = nUses.get(keyOf(term)) ?? 0;
    nUses.set(keyOf(term), count + 1);
    if (count > 0) return;
    if ('args' in term) term.args.forEach(visit);
    ordered.push(term);
  }
  visit(whole);

  const positions = new Map<unknown, number>();
  const positionOf = (term: Term): number => positions.get(keyOf(term)) as number;
  const operandOf = (term: Term): number[] => [scratchPointer(positionOf(term)), 'number' in term ? 0 : 8 * LANES];
  const instructions: number[] = [];
  const vectors: Input[] = [];
  const numbers: Input[] = [];
  let end = 0;
  for (const term of ordered) {
    // A result replaces an operand that nothing else reads, so that fewer blocks occupy the cache.
    const replaced = 'args' in term && term.args.find((arg) => !('number' in arg) && nUses.get(keyOf(arg)) === 1);
    const at = replaced ? positionOf(replaced) : end;
    if (!replaced) end += 'number' in term ? LANES : BLOCK;
    positions.set(keyOf(term), at);
    if ('vector' in term) vectors.push({ index: term.vector, at });
    else if ('number' in term) numbers.push({ index: term.number, at });
    else {
      const code = OPERATIONS.indexOf(term.operation.name);
      if (code < 0 || term.args.length > 2) return undefined;
      const [a, b = a] = term.args;
      instructions.push(code, scratchPointer(at), ...operandOf(a), ...operandOf(b));
    }
  }
  if (end + instructions.length / 2 > SCRATCH_LENGTH) return undefined;
  return {
    instructions: Int32Array.from(instructions),
    instructionsAt: end,
    resultAt: positionOf(whole),
    vectors,
    numbers,
  };
}
