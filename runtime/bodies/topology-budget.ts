/** A temporary limit for the bodies of topologies, also nested ones, with which the editor gives up on a slow check. */
import { createInterpreter, type Interpreter } from '../base/compiler/interpreter.ts';

/** Maximum number of statements. Most of them are for links. */
const MAX_STATEMENTS = 40_000_000;

/** Not a `BodyError`, so that no check reports it as an error of the body. */
class OverBudget extends Error {}

let limit = MAX_STATEMENTS;

/** `undefined` if a topology needs more than `budget` statements. */
export function withTopologyBudget<T>(budget: number, work: () => T): T | undefined {
  const outer = limit;
  limit = Math.min(budget, outer);
  try {
    return work();
  } catch (error) {
    if (error instanceof OverBudget) return undefined;
    throw error;
  } finally {
    limit = outer;
  }
}

export const createTopologyInterpreter = (): Interpreter => createInterpreter(limit);

/** To be called when a body fails. */
export function throwIfOverBudget(interpreter: Interpreter): void {
  if (interpreter.left < 0 && interpreter.limit < MAX_STATEMENTS) throw new OverBudget();
}
