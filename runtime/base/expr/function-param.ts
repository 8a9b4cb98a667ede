/** The parameters of functions as parameters of kinds, whose range checks they share. */

import type { Param } from '../../api/descriptor.ts';
import { type FunctionParam, SCALAR_TYPES } from '../../api/function.ts';

/** The equivalent parameter of a kind, for its range; `undefined` if kinds have no such type. */
export function asKindParam(param: FunctionParam): Param | undefined {
  const { takes } = param;
  if (takes === 'dataset' || takes === 'group' || takes === 'topology') return { ...param, kind: 'kind', of: takes };
  const kind = takes === 'quantity' ? 'real' : SCALAR_TYPES.find((type) => type === takes);
  return kind && { ...param, kind };
}
