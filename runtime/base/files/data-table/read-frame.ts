/** Reads the CSV text of a data frame. Nothing is guessed, so each of its rows is a sample. */
import Papa from 'papaparse';
import { cellOf } from '../parse-rows.ts';
import type { TableColumn } from '../read-table.ts';
import { numberIn } from '../table-numbers.ts';
import { headingIn } from '../table-units.ts';
import type { DataTable } from './read-data-table.ts';

/** Without `isNamed`, the columns are called by their positions. `missing` are read as empty cells. */
export function readFrame(text: string, isNamed: boolean, missing: readonly string[] = []): DataTable {
  const [head = [], ...rows] = Papa.parse<string[]>(text.replace(/\r?\n$/, ''), { delimiter: ',' }).data;
  const marks = new Set(missing.flatMap((mark) => [mark, numberIn(mark.replace(',', '.'), '.') ?? mark]));
  const withoutMark = (cell: string): string =>
    marks.size > 0 && (marks.has(cell) || marks.has(numberIn(cell, '.') ?? cell)) ? '' : cell;
  const columns = head.map((name, j): TableColumn => {
    const header = isNamed ? cellOf(name) : String(j);
    const cells = rows.map((row) => withoutMark(cellOf(row[j] ?? '')));
    return { ...headingIn(header), unknownUnit: undefined, header, cells };
  });
  const lines = rows.map((_, i) => i + 2);
  return {
    columns,
    nRows: rows.length,
    lines,
    notes: [],
    separator: ',',
    hasHeader: true,
    width: head.length,
    remarks: [],
    sheetRows: () => lines,
    amountsOf: () => undefined,
  };
}
