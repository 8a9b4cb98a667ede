/** Refuses a table of new rows that is too large, before it is parsed. */
import { FileError } from '../../../base/index.ts';

const MAX_ROWS = 1_000_000;
const MAX_COLUMNS = 100_000;
/** Titles, the header and empty lines. */
const OTHER_LINES = 1000;
const INSPECTED_LINES = 10;

/** @throws FileError */
export function checkSize(text: string): void {
  const lineBreak = text.includes('\n') ? '\n' : '\r';
  if (exceeds(text, lineBreak, MAX_ROWS + OTHER_LINES)) {
    const message = `expected at most ${MAX_ROWS.toLocaleString('en')} rows, found more`;
    throw new FileError(1, message, 'predict the table in parts');
  }
  const isWide = (line: string): boolean => [...',;\t|'].some((separator) => exceeds(line, separator, MAX_COLUMNS - 1));
  const wide = text.split(lineBreak, INSPECTED_LINES).findIndex(isWide);
  if (wide < 0) return;
  const message = `expected at most ${MAX_COLUMNS.toLocaleString('en')} columns, found more`;
  throw new FileError(wide + 1, message, 'keep only the columns of the training table');
}

/** Whether the character occurs more than `limit` times. */
function exceeds(text: string, character: string, limit: number): boolean {
  let count = 0;
  for (let at = text.indexOf(character); at >= 0 && count <= limit; at = text.indexOf(character, at + 1)) count++;
  return count > limit;
}
