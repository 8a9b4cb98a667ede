/**
 * Finds the formulas whose values a gradient does not need, because they reach the loss only through sums and constant
 * factors. In `mean(log(1 + exp(-margin)))`, skipping them saves two thirds of the exponentials and logarithms.
 */
import type { Expr } from '../../../api/expr.ts';
import { allIn, type Instruction, type Program, type Variable } from '../program.ts';
import { readBy, variablesIn } from '../reads.ts';

export function lossOnlyFormulas({ instructions, variables }: Program): ReadonlySet<Expr> {
  const all = allIn(instructions);
  const writers = new Map<Variable, Instruction[]>();
  for (const one of all) if ('target' in one) writers.set(one.target, [...(writers.get(one.target) ?? []), one]);
  const isConstant = (expr: Expr): boolean => variablesIn(expr, variables).every((one) => !writers.has(one));

  /** The variables whose values the derivatives of an expression can read. */
  function nonlinearIn(expr: Expr): readonly Variable[] {
    if (expr.op === 'name') return [];
    if (expr.op === 'unary' && expr.operator === '-') return nonlinearIn(expr.value);
    if (expr.op === 'binary') {
      const { operator, left, right } = expr;
      if (operator === '+' || operator === '-') return [...nonlinearIn(left), ...nonlinearIn(right)];
      if (operator === '*' && isConstant(left)) return nonlinearIn(right);
      if ((operator === '*' || operator === '/') && isConstant(right)) return nonlinearIn(left);
    }
    return variablesIn(expr, variables);
  }
  function neededBy(one: Instruction): readonly Variable[] {
    if (one.do === 'set') return nonlinearIn(one.value);
    return one.do === 'call' && one.word.isLinear ? [] : readBy(one, variables);
  }

  const needed = new Set(all.flatMap(neededBy));
  // The loop also visits the variables that it adds.
  for (const variable of needed) {
    for (const writer of writers.get(variable) ?? []) for (const read of readBy(writer, variables)) needed.add(read);
  }
  const assignments = all.filter((one) => one.do === 'set');
  const skipped = new Set(assignments.map(({ value }) => value));
  for (const { target, value } of assignments) if (needed.has(target)) skipped.delete(value);
  return skipped;
}
