/** Values that hold from given steps on, for schedules. */
import type { Finding } from '../../api/issue.ts';
import { checkStepIsReached, type Usage } from '../../api/usage.ts';

/** Index of the value that applies at a step: the number of elements of `at`, which ascend, that it has reached. */
export function pieceAt(at: readonly number[], step: number): number {
  let place = 0;
  while (place < at.length && step >= at[place]) place++;
  return place;
}

/** For `check` of a descriptor with the parameters `at` and `values`. */
export function checkPieces(at: readonly number[], values: readonly unknown[]): readonly Finding[] {
  if (at.some((step, i) => i > 0 && step <= at[i - 1])) {
    return [{ code: 'value/range', message: `\`at\` must be in ascending order, found ${at.join(', ')}`, param: 'at' }];
  }
  if (values.length === at.length + 1) return [];
  const message = `${at.length} steps in \`at\` need ${at.length + 1} values, found ${values.length}`;
  return [{ code: 'value/range', message, param: 'values' }];
}

/** For `checkLength` of such a descriptor: warns of the first step in `at` that the run does not reach. */
export const checkMilestones = (at: readonly number[], usage: Usage): readonly Finding[] =>
  at.flatMap((step) => checkStepIsReached('at', step, usage)).slice(0, 1);
