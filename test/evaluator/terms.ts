/**
 * A generated piece of a program is its text, and a closure that computes its meaning. The closures are the reference
 * evaluator: they use no code of the product, never change a list in place, and give each declaration a new cell.
 */

/** All numbers are small integers, so that results are exact. Lists are never empty. */
export interface Values {
  number: number;
  /** In seconds. */
  time: number;
  list: readonly number[];
  pairs: readonly (readonly [number: number, seconds: number])[];
  /** Has `VECTOR_LENGTH` elements. */
  vector: readonly number[];
}

export type Type = keyof Values;

export const VECTOR_LENGTH = 3;

export type Environment = ReadonlyMap<string, { value: unknown }>;

export interface Term<T> {
  readonly text: string;
  value(environment: Environment): T;
}

export const term = <T>(text: string, value: (environment: Environment) => T): Term<T> => ({ text, value });

export const bind = (outer: Environment, name: string, value: unknown): Environment =>
  new Map(outer).set(name, { value });

export function cellOf(environment: Environment, name: string): { value: unknown } {
  const cell = environment.get(name);
  if (!cell) throw new Error(`the generator has not declared \`${name}\``);
  return cell;
}

export const read = <T>(name: string): Term<T> => term(name, (env) => cellOf(env, name).value as T);

export const floorMod = (a: number, b: number): number => a - b * Math.floor(a / b);

export const total = (items: readonly number[]): number => items.reduce((sum, item) => sum + item, 0);
