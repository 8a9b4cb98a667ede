/** The types of the parameters of built-in functions, and how their calls are written. */

import type { DataType, FunctionParam } from '../../../runtime/api/function.ts';
import { asKindParam } from '../../../runtime/base/expr/function-param.ts';
import type { FlowFunction } from '../../../runtime/bodies/functions/flow-functions.ts';
import { GIVEN_TYPES } from '../bodies/type-names.ts';
import { NUMBERS, PURE_NUMBER, type Type, tupleOf, typeOfParam, UNKNOWN, VECTOR } from '../types.ts';
import type { Overload } from './table.ts';

const TYPES: Readonly<Partial<Record<FunctionParam['takes'], Type>>> = {
  vector: VECTOR,
  value: VECTOR,
  numbers: NUMBERS,
  matrix: { is: 'list', item: NUMBERS },
  list: { is: 'list', item: UNKNOWN },
  quantity: UNKNOWN,
  axis: UNKNOWN,
};

/** Unknown if the other arguments decide it. */
export function typeOfFunctionParam(param: FunctionParam): Type {
  const scalar = asKindParam(param);
  return TYPES[param.takes] ?? (scalar ? typeOfParam(scalar) : UNKNOWN);
}

/** `v`, `delay: 0`, `over: axis?` */
export function parameterText(param: FunctionParam): string {
  const { name, takes, choices } = param;
  if (param.isVariadic) return `${name}, ...`;
  if (param.isNamedOnly || takes === 'topology') return `${name}: ${choices ? '…' : takes}${param.optional ? '?' : ''}`;
  return param.default === undefined ? name : `${name}: ${param.default}${takes === 'time' ? ' s' : ''}`;
}

/** `normal(rows: 0, columns: 1, shared: false, fixed: false)` */
export const usageOf = (name: string, params: readonly FunctionParam[]): string =>
  `${name}(${params.map(parameterText).join(', ')})`;

/** The type of a call, as far as it does not depend on the arguments. */
export function resultTypeOf({ is, record }: Overload): Type {
  switch (is) {
    case 'primitive':
      return record.gives === 'number' ? PURE_NUMBER : VECTOR;
    case 'list':
      if (record.gives === 'tuples' || record.gives === 'indexedItems') return GIVEN_TYPES.list;
      return record.gives === 'itemProduct' ? UNKNOWN : GIVEN_TYPES[record.gives];
    case 'network':
    case 'random':
      return GIVEN_TYPES[record.gives];
    case 'maxFlow':
      return flowType(record, UNKNOWN);
    case 'plugin': {
      const typeOf = (takes: DataType): Type => typeOfFunctionParam({ name: '', doc: '', takes });
      return typeof record.gives === 'string' ? typeOf(record.gives) : tupleOf(record.gives.map(typeOf));
    }
    default:
      return UNKNOWN;
  }
}

export function flowType({ gives }: FlowFunction, capacity: Type): Type {
  if (gives === 'value') return capacity;
  const second = gives === 'valueAndFlows' ? ({ is: 'list', item: capacity } as const) : tupleOf([NUMBERS, NUMBERS]);
  return { is: 'list', item: UNKNOWN, items: [capacity, second] };
}
