/** Selects the rows of a data set that are samples. Summaries and remarks are omitted with a note. */
import type { TableLayout } from '../table-layout.ts';
import { holdsNumbers, isPoint, isWhole, type PointRow, type Points, SUMMARY } from '../table-points.ts';
import { countRecurring } from './find-header.ts';
import { hasNumber, type Preview, parseRow } from './preview.ts';

/** The words of `SUMMARY` that mean a sum. */
export const TOTAL = /total|sum|somme|gesamt|计/i;

/** @throws FileError */
export function sampleRows(
  layout: TableLayout,
  preview: Preview,
  missing: ReadonlySet<string>,
  notes: string[],
): Points {
  const rows = layout.rows.map((row) => parseRow(row, missing)).filter((row) => isWhole(row, layout, notes));
  const isNumeric = layout.head.map((_, column) => holdsNumbers(rows, column));
  const isComplete = ({ figures }: PointRow): boolean => isNumeric.every((numeric, i) => !numeric || figures[i]);
  const categories = isNumeric.map((numeric, column) => categoriesIn(numeric ? [] : rows, column, isNumeric));
  function isSample(row: PointRow): boolean {
    if (isComplete(row)) return true;
    const cells = row.cells.map((cell, column) => (categories[column]?.has(cell) ? '' : cell));
    const isSummary = cells.some((cell) => SUMMARY.test(cell));
    if (!isSummary && (hasNumber(row) || countRecurring(preview, row) > 0)) return true;
    return isPoint({ ...row, cells }, isNumeric, layout, notes);
  }
  return { rows: rows.filter(isSample), isNumeric };
}

/**
 * The words such as `Average` that are values of a column, because their rows have numbers in all numeric columns.
 * Summaries of several blocks all have the same gaps.
 */
function categoriesIn(rows: readonly PointRow[], column: number, isNumeric: readonly boolean[]): Set<string> {
  const gapsByWord = new Map<string, readonly boolean[]>();
  const categories = new Set<string>();
  for (const { cells, figures } of rows) {
    const cell = cells[column] ?? '';
    if (!SUMMARY.test(cell)) continue;
    const gaps = (gapsByWord.get(cell) ?? isNumeric).map((isGap, i) => isGap && !figures[i]);
    if (!gaps.includes(true)) categories.add(cell);
    // A total is rarely a class, so it needs one complete row.
    if (!TOTAL.test(cell)) gapsByWord.set(cell, gaps);
  }
  return categories;
}
