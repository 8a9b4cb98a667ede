/** The types of the parameters of built-in functions, and how their calls are written. */
import { asKindParam, type FunctionParam } from '../../../runtime/base/expr/function-param.ts';
import { NUMBERS, type Type, typeOfParam, UNKNOWN, VECTOR } from '../types.ts';

const TYPES: Readonly<Partial<Record<FunctionParam['takes'], Type>>> = {
  vector: VECTOR,
  value: VECTOR,
  numbers: NUMBERS,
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
