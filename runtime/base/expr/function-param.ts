/** A parameter of a built-in function. Checks, completion, signature help, hover and the reference derive from it. */

import type { Param } from '../../api/descriptor.ts';
import type { Finding } from '../../api/issue.ts';

/** The types that parameters of kinds have too, with the same ranges. */
const SCALAR_TYPES = ['count', 'real', 'fraction', 'time', 'boolean', 'text', 'choice', 'axis'] as const;

export interface FunctionParam extends Pick<Param, 'doc' | 'min' | 'max' | 'choices' | 'optional'> {
  readonly name: string;
  /** `quantity`: a number with any unit. `value`: a vector or a number. `numbers`: a list of numbers. */
  readonly takes:
    | (typeof SCALAR_TYPES)[number]
    | 'quantity'
    | 'vector'
    | 'value'
    | 'numbers'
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

/** The equivalent parameter of a kind, for its range; `undefined` if kinds have no such type. */
export function asKindParam(param: FunctionParam): Param | undefined {
  const { takes } = param;
  if (takes === 'dataset' || takes === 'group' || takes === 'topology') return { ...param, kind: 'kind', of: takes };
  const kind = takes === 'quantity' ? 'real' : SCALAR_TYPES.find((type) => type === takes);
  return kind && { ...param, kind };
}
