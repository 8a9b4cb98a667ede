/** Finds columns that identify rows. In a sorted table, a model can read the label from them. */
import type { TableColumn } from '../../../base/index.ts';

/** Fewer consecutive integers are often a measured quantity, above all if they start neither at 0 nor at 1. */
const MIN_ROWS = 10;
const MIN_ROWS_WITH_OFFSET = 100;

/** Empty if no other feature varies, because the column is then the variable of a curve. */
export function identifiersAmong(features: readonly TableColumn[]): readonly TableColumn[] {
  const found = features.filter((column) => isNamedId(column) || isRunningIndex(column));
  return features.some((column) => !found.includes(column) && varies(column)) ? found : [];
}

const valuesOf = (column: TableColumn): readonly unknown[] => column.numbers ?? column.cells;

const varies = (column: TableColumn): boolean => valuesOf(column).some((value, _, all) => value !== all[0]);

/** `PassengerId` counts, but not a `store_id` with few values, which is a category. */
function isNamedId(column: TableColumn): boolean {
  const words = column.header
    .replace(/(?<=[a-z])(?=[A-Z])|[_.-]/g, ' ')
    .trim()
    .toLowerCase();
  if (!/\bid\b|^(?:index|idx|no|rownames)$|^(?:row|serial|sample|case|record)(?: code)? ?(?:id|no|number)$/.test(words))
    return false;
  if (column.numbers?.some((value) => value !== undefined && !Number.isInteger(value))) return false;
  const values = valuesOf(column);
  return words === 'id' || 2 * new Set(values).size > values.length;
}

/** Consecutive integers in any order. */
function isRunningIndex({ numbers = [] }: TableColumn): boolean {
  if (numbers.length < MIN_ROWS) return false;
  const seen = new Set<number>();
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (const value of numbers) {
    if (value === undefined || !Number.isInteger(value) || seen.has(value)) return false;
    seen.add(value);
    min = Math.min(min, value);
    max = Math.max(max, value);
    if (max - min >= numbers.length) return false;
  }
  return min === 0 || min === 1 || numbers.length >= MIN_ROWS_WITH_OFFSET;
}
