/** The parameters of functions as parameters of kinds, whose range checks they share. */

import type { Param } from '../../api/descriptor.ts';
import { type FunctionParam, SCALAR_TYPES } from '../../api/function.ts';

/** A trace checks the same calls in each step. */
const known = new WeakMap<FunctionParam, Param | undefined>();

/** The equivalent parameter of a kind, for its range; `undefined` if kinds have no such type. */
export function asKindParam(param: FunctionParam): Param | undefined {
  if (!known.has(param)) known.set(param, converted(param));
  return known.get(param);
}

function converted(param: FunctionParam): Param | undefined {
  const { takes } = param;
  if (takes === 'dataset' || takes === 'group' || takes === 'topology') return { ...param, kind: 'kind', of: takes };
  const kind = takes === 'quantity' ? 'real' : SCALAR_TYPES.find((type) => type === takes);
  return kind && { ...param, kind };
}
