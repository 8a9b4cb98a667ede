/** Classifies the lines that begin with `#` and a blank, like comments, but have the fields of a sample. */
import { lengthOf, rowsIn, type TableRow } from '../table-layout.ts';
import { isMissing, numberCellIn } from '../table-numbers.ts';
import type { Header } from './find-header.ts';
import type { Preview } from './preview.ts';

export interface CommentRows {
  /** Rows with a name such as `# 3` in a column of words. */
  readonly samples: TableRow[];
  /** Rows whose first cell fits its column without the `#`. */
  readonly disabled: TableRow[];
  readonly ambiguous: TableRow[];
}

export function commentRowsIn(text: string, preview: Preview, header: Pick<Header, 'line' | 'head'>): CommentRows {
  const { delimiter, isNumeric } = preview;
  const found: CommentRows = { samples: [], disabled: [], ambiguous: [] };
  if (!text.includes('#')) return found;
  const known = new Set(preview.rows.map(({ cells }) => cells[0]));
  for (const [index, content] of text.split('\n').entries()) {
    const match = index >= header.line && /^[ \t]*(#+ +|#(?=\t))(.*)/.exec(content);
    if (!match) continue;
    const cells = rowsIn(match[2], delimiter)[0]?.cells ?? [];
    if (cells.length < lengthOf(header.head) || lengthOf(cells) > header.head.length) continue;
    if (cells.some((cell, i) => i > 0 && isNumeric[i] && !numberCellIn(cell) && !isMissing(cell))) continue;
    const row = { line: index + 1, cells: cells.with(0, `${match[1]}${cells[0]}`.trim()) };
    if (isNumeric[0] || known.has(cells[0])) found.disabled.push(row);
    else if (/^# \d+$/.test(row.cells[0])) found.samples.push(row);
    else found.ambiguous.push(row);
  }
  return found;
}
