/** Finds how a block affects the statements after it, or its own next iteration. */
import { type BodyStatement, statementsIn } from '../../api/body.ts';
import type { Expr } from '../../api/expr.ts';
import { namesIn } from '../expr/walk.ts';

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

/**
 * Whether a loop needs a copy of its list, because it is computed from a variable that the loop assigns. A loop over
 * the variable itself, or over one of its rows, sees the items that it assigns.
 */
export function iteratesCopy(values: Expr, body: readonly BodyStatement[]): boolean {
  if (values.op === 'index') return iteratesCopy(values.target, body);
  if (values.op === 'name' || values.op === 'span') return false;
  const assigned = assignedNames(body);
  return [...namesIn(values)].some((name) => assigned.has(name));
}
