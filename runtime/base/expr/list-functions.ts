/** Functions that order and join lists. Training methods have their own functions of these names, for vectors. */
import type { Value } from '../../api/expr.ts';
import { describeValue, EvaluationError } from './evaluate.ts';
import type { FunctionParam, Signature } from './function-param.ts';

type List = readonly Value[];

export interface ListFunction extends Signature {
  readonly gives: 'list' | 'item' | 'number';
  /** Whether the items must be numbers, or lists or tuples of numbers. */
  readonly isOrdering: boolean;
  apply(...lists: List[]): Value;
}

const LIST: FunctionParam = { name: 'list', takes: 'list', doc: 'A list of any values.' };
const ORDERING = {
  params: [{ ...LIST, doc: 'Numbers, or tuples such as `(key, value)`, which are compared from left to right.' }],
  isOrdering: true,
};

export const LIST_FUNCTIONS: readonly ListFunction[] = [
  {
    ...ORDERING,
    name: 'sort',
    gives: 'list',
    doc: 'The items in ascending order.',
    apply: (list) => list.toSorted(compare),
  },
  {
    ...ORDERING,
    name: 'argmin',
    gives: 'number',
    doc: 'The index of the first smallest item.',
    apply: (list) => indexOfExtreme(list, -1),
  },
  {
    ...ORDERING,
    name: 'argmax',
    gives: 'number',
    doc: 'The index of the first largest item.',
    apply: (list) => indexOfExtreme(list, 1),
  },
  {
    name: 'reversed',
    params: [LIST],
    isOrdering: false,
    gives: 'list',
    doc: 'The items in reverse order.',
    apply: (list) => list.toReversed(),
  },
];

/** What functions and operators of numbers mean for lists. */
export const LIST_OVERLOADS: readonly ListFunction[] = [
  {
    ...ORDERING,
    name: 'min',
    gives: 'item',
    doc: 'The smallest item.',
    apply: (list) => list[indexOfExtreme(list, -1)],
  },
  { ...ORDERING, name: 'max', gives: 'item', doc: 'The largest item.', apply: (list) => list[indexOfExtreme(list, 1)] },
  {
    name: '+',
    params: [LIST, LIST],
    isOrdering: false,
    gives: 'list',
    doc: 'Concatenates two lists.',
    apply: (a, b) => a.concat(b),
  },
];

/** The name of a list function in plans, where it must differ from the function for numbers or vectors. */
export const listCallName = (name: string): string => `list.${name}`;

export const LIST_CALLS: ReadonlyMap<string, ListFunction> = new Map(
  [...LIST_FUNCTIONS, ...LIST_OVERLOADS].map((fn) => [listCallName(fn.name), fn]),
);

/** The checker does not know the item type of a list that began as `[]`. */
export function asList(value: unknown, what: string): List {
  if (Array.isArray(value)) return value;
  throw new EvaluationError(`\`${what}\` needs a list, found ${describeValue(value as Value)}`);
}

function compare(a: Value, b: Value): number {
  if (Array.isArray(a) && Array.isArray(b)) {
    for (let i = 0; i < a.length && i < b.length; i++) {
      const order = compare(a[i], b[i]);
      if (order !== 0) return order;
    }
    return a.length - b.length;
  }
  if (a === b) return 0;
  if (a < b) return -1;
  if (a > b) return 1;
  throw new EvaluationError(`cannot order ${describeValue(a)} and ${describeValue(b)}`);
}

function indexOfExtreme(list: List, sign: 1 | -1): number {
  if (list.length === 0) throw new EvaluationError(`an empty list has no ${sign > 0 ? 'largest' : 'smallest'} item`);
  let best = 0;
  for (let i = 1; i < list.length; i++) if (sign * compare(list[i], list[best]) > 0) best = i;
  return best;
}
