/** Types of expressions: numbers with a dimension, and a few others. */
import { withArticle } from '../../runtime/api/categories.ts';
import { COLLECTIVES } from '../../runtime/api/collective.ts';
import type { Category, Param, ParamKind } from '../../runtime/api/descriptor.ts';
import {
  BANDWIDTH,
  BYTES,
  baseUnitOf,
  type Dimension,
  FLOP_RATE,
  FLOPS,
  FREQUENCY,
  NUMBER,
  nameOfDimension,
  sameDimension,
  TIME,
} from '../../runtime/base/units/dimension.ts';

export type Type =
  | { readonly is: 'number'; readonly dimension: Dimension }
  | { readonly is: 'boolean' }
  | { readonly is: 'text' }
  /** The path of a file; the value is the text of the file. */
  | { readonly is: 'file' }
  /** One component per trained parameter, in bodies of optimizers. */
  | { readonly is: 'vector'; readonly isSortedList?: true }
  /** A node or a nested topology, in bodies of topologies. */
  | { readonly is: 'node' }
  | { readonly is: 'choice'; readonly words: Readonly<Record<string, string>> }
  | { readonly is: 'kind'; readonly category: Category }
  /** `items` has the types of a tuple such as `(0, 1, 25 GB/s)`, whose `item` is unknown if they differ. */
  | { readonly is: 'list'; readonly item: Type; readonly items?: readonly Type[] }
  /** After an error that has been reported; fits every type, to avoid follow-up errors. */
  | { readonly is: 'unknown' };

export const UNKNOWN: Type = { is: 'unknown' };
export const BOOLEAN: Type = { is: 'boolean' };
export const TEXT: Type = { is: 'text' };
export const FILE: Type = { is: 'file' };
export const VECTOR: Type = { is: 'vector' };
export const NODE: Type = { is: 'node' };
export const PURE_NUMBER: Type = { is: 'number', dimension: NUMBER };
export const NUMBERS = { is: 'list', item: PURE_NUMBER } as const satisfies Type;
export const SIZE: Type = { is: 'number', dimension: BYTES };

export const COLLECTIVE = {
  is: 'choice',
  words: Object.fromEntries(Object.values(COLLECTIVES).map(({ word, summary }) => [word, summary])),
} as const satisfies Type;

export const numberOf = (dimension: Dimension): Type => ({ is: 'number', dimension });
export const kindType = (category: Category): Type => ({ is: 'kind', category });

const DIMENSION_OF: Partial<Record<ParamKind, Dimension>> = {
  bytes: BYTES,
  bandwidth: BANDWIDTH,
  time: TIME,
  frequency: FREQUENCY,
  flops: FLOPS,
  flopRate: FLOP_RATE,
};

export function typeOfParam(param: Param): Type {
  const item = scalarType(param);
  return param.list ? { is: 'list', item } : item;
}

export function scalarType(param: Param): Type {
  if (param.kind === 'boolean') return BOOLEAN;
  if (param.kind === 'text') return TEXT;
  if (param.kind === 'file') return FILE;
  if (param.kind === 'choice') return { is: 'choice', words: param.choices ?? {} };
  if (param.kind === 'kind') return param.of ? kindType(param.of) : UNKNOWN;
  return numberOf(DIMENSION_OF[param.kind] ?? NUMBER);
}

export function fits(found: Type, expected: Type): boolean {
  if (found.is === 'unknown' || expected.is === 'unknown') return true;
  if (found.is === 'number' && expected.is === 'number') return sameDimension(found.dimension, expected.dimension);
  if (found.is === 'kind' && expected.is === 'kind') return found.category === expected.category;
  if (found.is === 'list' && expected.is === 'list') {
    if (found.items && expected.items && found.items.length !== expected.items.length) return false;
    return (found.items ?? [found.item]).every((item, i) => fits(item, expected.items?.[i] ?? expected.item));
  }
  return found.is === expected.is;
}

/** Of two types that fit each other, the one that says more: a list of numbers rather than the type of `[]`. */
export function moreSpecific(a: Type, b: Type): Type {
  if (a.is === 'vector' && b.is === 'vector') return a.isSortedList ? b : a;
  if (a.is !== 'list' || b.is !== 'list') return a.is === 'unknown' ? b : a;
  const item = moreSpecific(a.item, b.item);
  return a.items ? tupleOf(a.items.map((one, i) => moreSpecific(one, b.items?.[i] ?? b.item))) : { is: 'list', item };
}

export function tupleOf(items: readonly Type[]): Type {
  const [first = UNKNOWN] = items;
  return { is: 'list', item: items.every((item) => fits(item, first)) ? first : UNKNOWN, items };
}

export const isNumber = (type: Type): type is Extract<Type, { is: 'number' }> => type.is === 'number';

/** The type in a message, after `expected` or `found`. */
export function describeType(type: Type): string {
  switch (type.is) {
    case 'number':
      return nameOfDimension(type.dimension);
    case 'boolean':
      return 'a condition';
    case 'text':
      return 'a text in quotes';
    case 'file':
      return 'the path of a file in quotes';
    case 'vector':
      return 'a vector';
    case 'node':
      return 'a node';
    case 'choice':
      return `one of ${Object.keys(type.words)
        .map((word) => `\`${word}\``)
        .join(', ')}`;
    case 'kind':
      return type.category === 'workers' ? type.category : withArticle(type.category);
    case 'list':
      return type.items ? `a tuple of ${type.items.length} values` : 'a list';
    case 'unknown':
      return 'something unknown';
  }
}

/** Base unit of a column of this type; empty for values without a unit. */
export function unitOfType(type: Type): string {
  return type.is === 'number' ? baseUnitOf(type.dimension) : '';
}
