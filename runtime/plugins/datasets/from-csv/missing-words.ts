/** Decides which cells of a column of labels or clients mean "missing". */
import { isErrorCell, isMissing, type TableColumn } from '../../../base/index.ts';

/** The reader has already emptied the cells in `missing`. In a column of words, that list replaces the usual marks. */
export function createMissingTest(
  column: TableColumn,
  missing: readonly string[] | undefined,
): (row: number) => boolean {
  const { numbers } = column;
  if (numbers) return (row) => numbers[row] === undefined && isUsualMark(column.cells[row]);
  const words = new Set(column.cells);
  function isMark(word: string): boolean {
    if (missing) return word === '' || isErrorCell(word);
    if (/^[-–—]+$/.test(word)) return !words.has('+');
    // pandas writes and reads only this spelling as missing.
    return /^none$/i.test(word) ? word === 'None' : isUsualMark(word);
  }
  const marks = new Set([...words].filter(isMark));
  return (row) => marks.has(column.cells[row]);
}

/** Whether a column has no value in these rows. A mark such as `None` beside empty cells still carries information. */
export function isEmptyColumn(
  column: TableColumn,
  rows: readonly number[],
  missing: readonly string[] | undefined,
): boolean {
  if (column.numbers || !rows.every((row) => isUsualMark(column.cells[row]))) return false;
  const marks = [...new Set(column.cells)];
  return rows.every(createMissingTest(column, missing)) && (marks.length === 1 || !marks.some(mayBeClass));
}

export const isUsualMark = (cell: string): boolean => isMissing(cell) || isErrorCell(cell) || cell === '<NA>';

/** Whether a mark for missing values is also a common name of a class. */
export const mayBeClass = (mark: string): boolean => /^(?:None|Na|[Nn]il|[-–—]+)$/.test(mark);
