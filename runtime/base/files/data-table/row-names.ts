/** R's `write.table` begins each row with its name, for which the header has no field. */
import type { ParsedRows } from '../parse-rows.ts';
import { numberCellIn } from '../table-numbers.ts';

const N_ROWS = 40;

/** Adds the missing field to the header, so that the names become an unnamed index. */
export function withIndexField(parsed: ParsedRows): ParsedRows {
  if (!hasRowNames(parsed)) return parsed;
  const [head, ...rows] = parsed.rows;
  return { ...parsed, rows: [{ ...head, cells: ['', ...head.cells] }, ...rows] };
}

function hasRowNames({ rows: all, delimiter }: ParsedRows): boolean {
  if (delimiter !== ';' && delimiter !== ',') return false;
  const [head, ...rows] = all.slice(0, N_ROWS);
  if (rows.length < 2 || head.line > 1 || head.cells.length < 2 || head.cells.some(numberCellIn)) return false;
  const width = head.cells.length;
  if (rows.some(({ cells }) => cells.length !== width + 1) || rows.every(({ cells }) => !cells[width])) return false;
  // Without a number, the second line can be the header below a title.
  if ([head, ...rows].every(({ startsQuoted }) => startsQuoted)) return rows[0].cells.some(numberCellIn);
  // Decimal commas also make rows longer.
  const areNumbersIntact = delimiter === ';' || rows.some(({ cells }) => /\d\.\d/.test(cells.join()));
  return areNumbersIntact && [0, 1].some((first) => rows.every(({ cells }, i) => cells[0] === String(first + i)));
}
