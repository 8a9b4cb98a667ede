/** Classifies the lines that begin with `#` and a blank, like comments, but have the fields of a sample. */
import { type Comment, cellsIn, lengthOf, type TableRow } from '../parse-rows.ts';
import { isMissing, numberCellIn } from '../table-numbers.ts';
import { amountIn } from './amount-cell.ts';
import type { Header } from './find-header.ts';
import type { Preview } from './preview.ts';

export interface CommentRows {
  /** Rows with a name such as `# 3` in a column of words. */
  readonly samples: TableRow[];
  /** Rows whose first cell fits its column without the `#`. */
  readonly disabled: TableRow[];
  readonly ambiguous: TableRow[];
}

export function commentRowsIn(
  comments: readonly Comment[],
  preview: Preview,
  header: Pick<Header, 'line' | 'head'>,
): CommentRows {
  const { delimiter, isNumeric } = preview;
  const found: CommentRows = { samples: [], disabled: [], ambiguous: [] };
  const known = new Set(preview.rows.map(({ cells }) => cells[0]));
  for (const { line, text } of comments) {
    const match = line > header.line && /^(#+ +|#(?=\t))(.*)/s.exec(text);
    if (!match) continue;
    const cells = cellsIn(match[2], delimiter);
    if (lengthOf(cells) === 0 || cells.length < lengthOf(header.head) || lengthOf(cells) > header.head.length) continue;
    if (cells.some((cell, i) => i > 0 && isNumeric[i] && !amountIn(cell) && !numberCellIn(cell) && !isMissing(cell)))
      continue;
    const row = { line, cells: cells.with(0, `${match[1]}${cells[0]}`.trim()) };
    if (isNumeric[0] || known.has(cells[0])) found.disabled.push(row);
    else if (/^# \d+$/.test(row.cells[0])) found.samples.push(row);
    else found.ambiguous.push(row);
  }
  return found;
}
