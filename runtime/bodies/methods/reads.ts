/** The variables that an instruction reads, without those of the instructions inside it. */
import type { Expr } from '../../api/expr.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { allIn, type Instruction, type Program, type Variable } from './program.ts';

type Variables = Program['variables'];

const known = new WeakMap<Variables, Map<Expr, readonly Variable[]>>();

/** Cached, because every analysis of a program needs them. */
export function variablesIn(expr: Expr, variables: Variables): readonly Variable[] {
  const cached = known.get(variables)?.get(expr);
  if (cached) return cached;
  const found = [...namesIn(expr)].flatMap((name) => variables.get(name) ?? []);
  known.set(variables, (known.get(variables) ?? new Map()).set(expr, found));
  return found;
}

export function readBy(instruction: Instruction, variables: Variables): readonly Variable[] {
  const inside = (expr: Expr): readonly Variable[] => variablesIn(expr, variables);
  switch (instruction.do) {
    case 'set':
      return inside(instruction.value);
    case 'setItem':
      return [instruction.target, instruction.value, ...instruction.indices.flatMap(inside)];
    case 'append':
      return instruction.value ? [instruction.target, instruction.value] : [];
    case 'call':
      return instruction.args;
    case 'for':
      return inside(instruction.values);
    case 'if':
    case 'require':
      return inside(instruction.condition);
    default:
      return [];
  }
}

export function readsStep({ instructions, variables, inputs }: Program): boolean {
  const step = inputs.get('step');
  if (!step || step.isParameter) return false;
  return allIn(instructions).some((one) => readBy(one, variables).includes(step));
}
