/** Values of running bodies as short texts and as statistics. */
import type { BoundKind } from '../../api/descriptor.ts';
import { isTensor, type Tensor, tensorOn } from '../methods/tensor.ts';

/** Components and items that a text lists. */
const MAX_LISTED = 4;
/** For lists of integers, such as paths and groups of ranks. */
const MAX_LISTED_INTEGERS = 32;

export function numberText(value: number, digits = 6): string {
  if (Number.isSafeInteger(value) || !Number.isFinite(value)) return String(value);
  const size = Math.abs(value);
  const rounded = Number(value.toPrecision(digits));
  return size < 1e-4 || size >= 10 ** Math.max(digits, 6) ? rounded.toExponential() : String(rounded);
}

export function statisticsOf(data: Float64Array) {
  let [squares, sum, min, max] = [0, 0, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const value of data) {
    squares += value * value;
    sum += value;
    min = Math.min(min, value);
    max = Math.max(max, value);
  }
  return { norm: Math.sqrt(squares), min, max, mean: sum / data.length };
}

export const dimensionsText = ({ rows, columns }: Tensor): string =>
  columns === 1 ? `${rows}` : `${rows} x ${columns}`;

function listText<T>(items: ArrayLike<T>, text: (item: T) => string, limit = MAX_LISTED): string {
  const first = Array.from({ length: Math.min(items.length, limit) }, (_, i) => text(items[i]));
  return `[${[...first, ...(items.length > limit ? ['…'] : [])].join(', ')}]`;
}

/** A vector is given by its norm and its first components. */
export function valueText(value: unknown, digits = 6): string {
  if (typeof value === 'number') return numberText(value, digits);
  if (isTensor(value)) return `${normText(value, digits)} ${listText(value.data, (one) => numberText(one, 3))}`;
  if (Array.isArray(value) && value.every(Number.isSafeInteger)) return listText(value, String, MAX_LISTED_INTEGERS);
  if (Array.isArray(value))
    return listText(value, (one) => (isTensor(one) ? normText(one, 3) : valueText(one, digits)));
  return typeof value === 'object' && value !== null ? (value as BoundKind).label : String(value);
}

/** All components with all digits, as nested lists that Python and JavaScript read. */
export function fullText(value: unknown): string {
  if (typeof value === 'number') return String(value);
  if (Array.isArray(value)) return `[${value.map(fullText).join(', ')}]`;
  if (!isTensor(value)) return valueText(value);
  const { data, rows, columns } = value;
  if (columns === 1) return `[${data.join(', ')}]`;
  return fullText(Array.from({ length: rows }, (_, i) => tensorOn(data.subarray(i * columns, (i + 1) * columns))));
}

export const normText = ({ data }: Tensor, digits: number): string =>
  `norm ${numberText(statisticsOf(data).norm, digits)}`;

/** A number itself, or the norm of a vector or of a list of them. `undefined` for other values. */
export function sizeOfValue(value: unknown): number | undefined {
  if (typeof value === 'number' || typeof value === 'boolean') return Number(value);
  if (isTensor(value)) return statisticsOf(value.data).norm;
  if (!Array.isArray(value)) return undefined;
  return Math.sqrt(value.reduce((sum: number, item) => sum + (sizeOfValue(item) ?? Number.NaN) ** 2, 0));
}

/** The first number in a value that is not finite, and its place if it is a component of a vector. */
export function firstNonFinite(value: unknown): { readonly number: number; readonly index?: number } | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : { number: value };
  if (isTensor(value)) {
    const { data } = value;
    for (let index = 0; index < data.length; index++) {
      if (!Number.isFinite(data[index])) return { number: data[index], index };
    }
  } else if (Array.isArray(value)) {
    for (const item of value) {
      const found = firstNonFinite(item);
      if (found) return { number: found.number };
    }
  }
  return undefined;
}
