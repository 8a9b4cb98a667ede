/** The names and features that the generator may use at a place in a program. */
import type { RandomStream } from '../../runtime/api/random.ts';
import { pick } from '../seeded.ts';
import type { Type } from './terms.ts';

/** Few names make variables collide. Algorithms have a built-in `n`. */
const NAMES = ['i', 'j', 'k', 'a', 'n'];

export interface Variable {
  readonly name: string;
  readonly type: Type;
  /** A parameter or a loop variable can hide a `constant` of the file. */
  readonly role: 'constant' | 'readonly' | 'mutable';
}

export interface DeclaredFunction {
  readonly name: string;
  readonly params: readonly Type[];
  readonly result: Type;
  call(args: readonly unknown[]): unknown;
}

export interface Scope {
  readonly random: RandomStream;
  readonly variables: readonly Variable[];
  readonly functions: readonly DeclaredFunction[];
  /** Methods have vectors, but neither `while` nor `break`. */
  readonly isMethod: boolean;
}

export function freeName({ random, variables }: Scope, hidesConstants = true): string {
  const taken = variables.filter(({ role }) => !hidesConstants || role !== 'constant').map(({ name }) => name);
  const free = NAMES.filter((name) => !taken.includes(name));
  return free.length > 0 ? pick(random, free) : `v${variables.length}`;
}

export const declare = (scope: Scope, name: string, type: Type, role: Variable['role'] = 'readonly'): Scope => ({
  ...scope,
  variables: [...scope.variables.filter((variable) => variable.name !== name), { name, type, role }],
});

export const randomType = ({ random, isMethod }: Scope): Type =>
  pick(random, ['number', 'list', 'time', 'pairs', isMethod ? 'vector' : 'number', isMethod ? 'vector' : 'list']);
