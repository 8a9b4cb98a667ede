/** Finds the header and the rows of a table of cables, with the parser that all tables use. Cells stay text. */
import { parseRows, type TableRow } from '../../../base/files/parse-rows.ts';
import {
  areUnits,
  bare,
  delimitersOf,
  inLineOrder,
  namesInComments,
  normalizedLines,
  type TableLayout,
} from '../../../base/files/table-layout.ts';
import { isErrorCell } from '../../../base/files/table-numbers.ts';

const FROM = /^(from|source|src)$/i;
const TO = /^(to|target|destination|dst)$/i;
const MAX_ROWS_ABOVE = 100;

interface EdgeHeader extends Pick<TableLayout, 'delimiter' | 'line' | 'head'> {
  /** The columns with the two ends of a cable. */
  readonly from: number;
  readonly to: number;
}

export type EdgeRows = EdgeHeader & Pick<TableLayout, 'rows' | 'units'>;

/** A failed formula, or a cell such as `#7`, which can be a name or begin a comment. */
export const isNoName = (cell: string): boolean => cell.startsWith('#') && (isErrorCell(cell) || /^#\w+$/.test(cell));

/** The first row that names both ends. `text` has normalized lines. */
export function edgeHeader(text: string): EdgeHeader | undefined {
  // With blanks, any sentence with "from" and "to" would be a header.
  const delimiters = delimitersOf(text).filter((delimiter) => delimiter !== ' ');
  const headers = delimiters.flatMap((delimiter) => {
    const parsed = parseRows(text, delimiter, { isEnough: (nRecords) => nRecords >= MAX_ROWS_ABOVE });
    return [...parsed.rows, ...namesInComments(parsed)].map(({ line, cells }) => ({
      delimiter,
      line,
      head: cells,
      from: cells.findIndex((cell) => FROM.test(cell)),
      to: cells.findIndex((cell) => TO.test(cell)),
    }));
  });
  return headers.filter(({ from, to }) => from >= 0 && to >= 0).sort((a, b) => a.line - b.line)[0];
}

/** `undefined` without a header. */
export function edgeRows(original: string): EdgeRows | undefined {
  const text = normalizedLines(original);
  const header = edgeHeader(text);
  if (!header) return undefined;
  const { delimiter, head, from, to } = header;
  const parsed = parseRows(text, delimiter, { allowsWords: true });
  const doubtful = parsed.comments.filter(({ cells }) => cells[to] && isNoName(cells[0]));
  // Vertices can be called `source` and `target`, so only a further column proves that a row repeats the header.
  const isRepeated = ({ cells }: TableRow): boolean =>
    head.every((name, i) => name === cells[i]) && (head.length > 2 || /^from$/i.test(head[from]));
  const rows = inLineOrder([...parsed.rows, ...doubtful]).filter((row) => row.line > header.line && !isRepeated(row));
  const first = rows[0]?.cells ?? [];
  const hasUnits = !first[from] && !first[to] && areUnits(first, head);
  return hasUnits ? { ...header, units: first.map(bare), rows: rows.slice(1) } : { ...header, units: [], rows };
}
