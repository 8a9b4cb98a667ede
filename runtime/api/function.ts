/** The record of a function, built in or from a plugin. Checks, completion, hover and the reference derive from it. */

import type { Param, SourcePlace } from './descriptor.ts';
import type { Finding } from './issue.ts';

/** The types that parameters of kinds have too, with the same ranges. Values are in base units: s, B, B/s. */
export const SCALAR_TYPES = [
  'count',
  'real',
  'fraction',
  'time',
  'bytes',
  'bandwidth',
  'boolean',
  'text',
  'choice',
  'axis',
] as const;

export interface FunctionParam extends Pick<Param, 'doc' | 'min' | 'max' | 'choices' | 'optional'> {
  readonly name: string;
  /**
   * `quantity`: a number with any unit. `value`: a vector or a number. `numbers`: a list of numbers. `matrix`: a list
   * of lists of numbers.
   */
  readonly takes:
    | (typeof SCALAR_TYPES)[number]
    | 'quantity'
    | 'vector'
    | 'value'
    | 'numbers'
    | 'matrix'
    | 'list'
    | 'any'
    | 'dataset'
    | 'topology'
    | 'group';
  readonly default?: number | boolean;
  /** Whether its argument must have a name, as `over:` does. */
  readonly isNamedOnly?: true;
  /** Whether its argument is required, but usually written with its name, as `from:` is. */
  readonly isUsuallyNamed?: true;
  /** Whether it also takes all further arguments. */
  readonly isVariadic?: true;
  /** What to write instead of a value outside the range. */
  readonly rangeHint?: string;
}

export interface Signature {
  readonly name: string;
  readonly doc: string;
  readonly params: readonly FunctionParam[];
  /** Finds arguments that contradict each other. Those that are not known before the run are `undefined`. */
  readonly checkTogether?: (args: never) => Pick<Finding, 'message' | 'hint' | 'param'> | undefined;
}

/** The types of the parameters and results of a plugin's function. */
export const DATA_TYPES = [
  'count',
  'real',
  'fraction',
  'time',
  'bytes',
  'bandwidth',
  'boolean',
  'text',
  'numbers',
  'matrix',
] as const satisfies readonly FunctionParam['takes'][];

export type DataType = (typeof DATA_TYPES)[number];

export interface DataParam
  extends Pick<FunctionParam, 'name' | 'doc' | 'min' | 'max' | 'optional' | 'default' | 'isNamedOnly' | 'rangeHint'> {
  readonly takes: DataType;
}

/** A function of a plugin. */
export interface FunctionDescriptor extends Omit<Signature, 'checkTogether'> {
  readonly category: 'function';
  readonly params: readonly DataParam[];
  /** The type of the result. Several types describe a tuple, which `apply` returns as an array. */
  readonly gives: DataType | readonly DataType[];
  /** Set by the loader. */
  readonly source?: SourcePlace;
  /**
   * Gets the arguments in the order of `params`. It must be synchronous and pure: results are cached, and calls run in
   * several threads. It throws an `Error` for arguments that have no result.
   */
  apply(...args: never[]): unknown;
}

type ValueOf<T> = T extends 'boolean'
  ? boolean
  : T extends 'text'
    ? string
    : T extends 'numbers'
      ? readonly number[]
      : T extends 'matrix'
        ? readonly (readonly number[])[]
        : number;

type ArgumentsOf<P extends readonly DataParam[]> = {
  [K in keyof P]: ValueOf<P[K]['takes']> | (P[K] extends { readonly optional: true } ? undefined : never);
};

type ResultOf<G> = G extends readonly unknown[] ? { readonly [K in keyof G]: ValueOf<G[K]> } : ValueOf<G>;

/** Derives the types of the arguments and the result of `apply` from `params` and `gives`. */
export function defineFunction<const P extends readonly DataParam[], const G extends FunctionDescriptor['gives']>(
  descriptor: Pick<FunctionDescriptor, 'name' | 'doc'> & {
    readonly params: P;
    readonly gives: G;
    apply(...args: ArgumentsOf<P>): ResultOf<G>;
  },
): FunctionDescriptor {
  return { category: 'function', ...descriptor } as unknown as FunctionDescriptor;
}
