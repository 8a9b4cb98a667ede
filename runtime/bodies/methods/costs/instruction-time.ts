/**
 * The processor time of one instruction for one worker, in ns. Measured on one core of an AMD EPYC;
 * `test/bench/bodies.ts` compares the resulting estimates with runs. Words state their own time.
 */

import type { Expr } from '../../../api/expr.ts';
import { partsOf } from '../../../base/expr/walk.ts';
import { operationIn } from '../loops/formula.ts';
import type { InstructionOf, Program } from '../program.ts';
import { variablesIn } from '../reads.ts';
import type { CallSize } from '../words/word.ts';

/** To dispatch an instruction on numbers, and one on vectors. */
export const [PER_NUMBER, PER_VECTOR] = [60, 220];
/** For each component that is read and written. */
export const PER_COMPONENT = 2;
/** To allocate a vector. */
export const PER_ALLOCATION = 500;

const OTHER_OPERATION = 0.5;

/** For each component of the result. Parts without vectors are computed once, before the loop. */
export function formulaTime(expr: Expr, variables: Program['variables']): number {
  const varies = variablesIn(expr, variables).some(({ form, isGathered }) => form !== 'plain' || isGathered);
  if (!varies || expr.op === 'name') return 0;
  const own = operationIn(expr)?.time ?? OTHER_OPERATION;
  return partsOf(expr).reduce((sum, part) => sum + formulaTime(part, variables), own);
}

export function callTime({ word }: InstructionOf<'call'>, args: readonly unknown[], call: CallSize): number {
  if (word.time) return word.time(args as never, call);
  return word.isName || word.isConstant ? 0 : call.count * call.size * PER_COMPONENT;
}
