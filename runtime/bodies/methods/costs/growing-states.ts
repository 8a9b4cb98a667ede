/** Finds the states that gain columns in every step, as in `history = hstack(history, gradient)`. */
import type { Block, Instruction, Variable } from '../program.ts';

/** Maps each such call to the position of the state among its arguments. `changesOf` has the assignments of each variable. */
export function growingCallsIn(
  block: Block,
  changesOf: ReadonlyMap<Variable, readonly Instruction[]>,
): ReadonlyMap<Instruction, number> {
  const always = block.flatMap((one) => (one.do === 'each' ? one.body : [one]));
  const states = new Set(always.flatMap((one) => (one.do === 'once' ? [one.target] : [])));
  const found = new Map<Instruction, number>();
  for (const [k, call] of always.entries()) {
    const set = always[k + 1];
    if (call.do !== 'call' || !call.word.concatenates || set?.do !== 'set') continue;
    const isAssigned = set.value.op === 'name' && set.value.name === call.target.name;
    const isNeverCut = states.has(set.target) && changesOf.get(set.target)?.length === 1;
    if (isAssigned && isNeverCut && call.args.includes(set.target)) found.set(call, call.args.indexOf(set.target));
  }
  return found;
}
