/** Finds the loops in which a dry run can skip passes, because these would only repeat the pass before them. */
import type { Expr } from '../../../api/expr.ts';
import { allIn, type Instruction, type InstructionOf, type Program, type Variable } from '../program.ts';
import { readBy } from '../reads.ts';

/** A pass of such a loop depends only on the values of `written` before it, and on `conditions`. */
export interface RepeatingLoop {
  readonly written: readonly Variable[];
  /** All that reads the loop variable. They read nothing that the loop changes. */
  readonly conditions: readonly Expr[];
}

export const variablesSetBy = (one: Instruction): readonly Variable[] =>
  one.do === 'once' ? [one.target, one.begun] : 'target' in one ? [one.target] : [];

/** `undefined` if the loop variable is used as a value, or if a pass can change more than variables. */
export function asRepeatingLoop(
  loop: InstructionOf<'for'>,
  variables: Program['variables'],
): RepeatingLoop | undefined {
  const inside = allIn(loop.body);
  // Lists grow in place, and layers keep their own states.
  if (inside.some((one) => one.do === 'append' || one.do === 'each')) return undefined;
  const written = new Set(inside.flatMap(variablesSetBy));
  const conditions: Expr[] = [];
  for (const one of inside) {
    const read = readBy(one, variables);
    if (!read.includes(loop.target)) continue;
    if (one.do !== 'if' || read.some((variable) => written.has(variable))) return undefined;
    conditions.push(one.condition);
  }
  return { written: [...written], conditions };
}
