/** Sorts the rows of a table. */
import type { Cell } from '../../../runtime/api/report.ts';

export interface Sorting {
  readonly column: string;
  readonly isDescending: boolean;
}

/** Ascending, then descending, then the order of the grid. */
export function nextSorting(before: Sorting | undefined, column: string): Sorting | undefined {
  if (before?.column !== column) return { column, isDescending: false };
  return before.isDescending ? undefined : { column, isDescending: true };
}

/** Indices of rows. Missing values come last in both directions; equal rows keep their `usual` order. */
export function sortedPlaces(
  rows: readonly Readonly<Record<string, Cell>>[],
  sorting: Sorting | undefined,
  usual: readonly number[] = [...rows.keys()],
): readonly number[] {
  const places = [...usual];
  if (!sorting) return places;
  const { column, isDescending } = sorting;
  const cells = rows.map((row) => row[column] ?? null);
  const sign = isDescending ? -1 : 1;
  return places.sort((a, b) => {
    const [one, other] = [cells[a], cells[b]];
    if (one === null || other === null) return Number(one === null) - Number(other === null);
    return sign * compare(one, other);
  });
}

function compare(a: NonNullable<Cell>, b: NonNullable<Cell>): number {
  if (typeof a === 'string' || typeof b === 'string')
    return String(a).localeCompare(String(b), 'en', { numeric: true });
  return Number(a) - Number(b);
}
