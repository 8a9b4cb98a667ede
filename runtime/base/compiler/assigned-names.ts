/** Finds how a block affects the statements after it, or its own next iteration. */
import { type BodyStatement, statementsIn } from '../../api/body.ts';

/** The variables that a block assigns but does not declare. Bodies cannot shadow names. */
export function assignedNames(block: readonly BodyStatement[]): ReadonlySet<string> {
  const statements = statementsIn(block);
  const names = new Set(statements.flatMap((one) => (one.do === 'assign' ? [one.name] : [])));
  for (const one of statements) if (one.do === 'let') names.delete(one.name);
  return names;
}

/** Whether the block has a `break` for the loop around it. */
export const hasBreak = (block: readonly BodyStatement[]): boolean =>
  block.some(
    (one) =>
      one.do === 'break' ||
      (one.do === 'step' && hasBreak(one.body)) ||
      (one.do === 'if' && (hasBreak(one.whenTrue) || hasBreak(one.whenFalse))),
  );
