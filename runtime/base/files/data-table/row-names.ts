/** R's `write.table` begins each row with its name, for which the header has no field. */
import { rowsIn } from '../table-layout.ts';
import { numberCellIn } from '../table-numbers.ts';

const N_LINES = 40;

/** Adds the missing field to the header, so that the names become an unnamed index. */
export function withIndexField(text: string): string {
  const lines = text.split('\n', N_LINES);
  const delimiter = [';', ','].find((one) => hasRowNames(lines, one));
  return delimiter ? `""${delimiter}${text}` : text;
}

function hasRowNames(lines: readonly string[], delimiter: string): boolean {
  const [head, ...rows] = rowsIn(lines.join('\n'), delimiter);
  if (rows.length < 2 || head.line > 1 || head.cells.length < 2 || head.cells.some(numberCellIn)) return false;
  const width = head.cells.length;
  if (rows.some(({ cells }) => cells.length !== width + 1) || rows.every(({ cells }) => !cells[width])) return false;
  // Without a number, the second line can be the header below a title.
  if ([head, ...rows].every(({ line }) => lines[line - 1].startsWith('"'))) return rows[0].cells.some(numberCellIn);
  // Decimal commas also make rows longer.
  const areNumbersIntact = delimiter === ';' || lines.some((line) => /\d\.\d/.test(line));
  return areNumbersIntact && [0, 1].some((first) => rows.every(({ cells }, i) => cells[0] === String(first + i)));
}
