/**
 * Finds the assignments `v[i] = value` that can change `v` in place. They are lowered to a changed copy and its
 * assignment, as gradients of problems need; run that way, a loop over the elements would take quadratic time.
 */
import type { Block, Instruction, InstructionOf } from './program.ts';

/** Maps both instructions of each such assignment to the first, whose arguments are `v`, the value and the indices. */
export function elementWritesIn(block: Block): ReadonlyMap<Instruction, InstructionOf<'call'>> {
  const found = new Map<Instruction, InstructionOf<'call'>>();
  for (const [k, call] of block.entries()) {
    if (call.do !== 'call' || !call.word.replacesElement || call.target.isGathered) continue;
    const set = block[k + 1];
    if (set?.do === 'set' && set.target === call.args[0]) found.set(call, call).set(set, call);
  }
  return found;
}
