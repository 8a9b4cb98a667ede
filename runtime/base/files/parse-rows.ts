/**
 * Parses a text into rows and comments for a given separator. All guesses about a table work on this result, so that
 * none looks into a quoted cell.
 */
import { fromText } from './formula-text.ts';
import { plainBlanks } from './plain-blanks.ts';
import { endOfLine, readRecord, type TextRecord } from './read-record.ts';
import { isErrorCell, numberCellIn } from './table-numbers.ts';

export interface TableRow {
  /** Its first line in the file, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
  /** Whether its first cell is in quotes. */
  readonly startsQuoted?: boolean;
}

/** A row that begins with `#`. It can turn out to be a header or a sample; its cells include the `#`. */
export interface Comment extends TableRow {
  /** From the `#` on. */
  readonly text: string;
}

export interface ParsedRows {
  readonly delimiter: string;
  /** Without comments, empty rows and the lines of drawn tables. */
  readonly rows: readonly TableRow[];
  readonly comments: readonly Comment[];
  /** The lines that begin inside of a cell, in ascending order. */
  readonly continuedLines: readonly number[];
  readonly hasStrayQuotes: boolean;
}

export interface RowOptions {
  /** Whether to stop after this many records and characters. */
  readonly isEnough?: (nRecords: number, nCharacters: number) => boolean;
  /** Whether rows without numbers, such as `+,-` and `#fff,white`, can be data. */
  readonly allowsWords?: boolean;
}

/** `text` has normalized lines. */
export function parseRows(text: string, delimiter: string, { isEnough, allowsWords }: RowOptions = {}): ParsedRows {
  const rows: TableRow[] = [];
  const comments: Comment[] = [];
  const continuedLines: number[] = [];
  const allowsSigns = allowsWords && delimiter !== '|';
  let hasStrayQuotes = false;
  for (let start = 0, nRecords = 0; start < text.length && !isEnough?.(nRecords, start); nRecords++) {
    const line = nRecords + continuedLines.length + 1;
    const lineEnd = endOfLine(text, start);
    const content = text.slice(start, lineEnd);
    if (content === '' || (rows.length === 0 && /^sep=.$/i.test(content))) {
      start = lineEnd + 1;
      continue;
    }
    const isComment = /^[ \t]*#/.test(content) && !beginsWithEmptyCell(text, start, delimiter, rows.at(-1));
    const { fields, end, quotes } = isComment
      ? readComment(text, start, delimiter, rows.at(-1))
      : readRecord(text, start, delimiter);
    const cells = fields.map(cellOf);
    const isData = !isRule(cells) || (quotes !== 'none' && lengthOf(cells) > 0) || (allowsSigns && areSigns(cells));
    if (isComment) comments.push({ line, cells, text: text.slice(start, end).trimStart() });
    else if (isData) rows.push({ line, cells, startsQuoted: content[0] === '"' });
    hasStrayQuotes ||= !isComment && quotes === 'stray';
    for (let at = lineEnd, next = line + 1; at < end; at = endOfLine(text, at + 1)) continuedLines.push(next++);
    start = end + 1;
  }
  return { delimiter, rows, comments, continuedLines, hasStrayQuotes };
}

/** A tab before `#` can separate cells, or indent a comment. */
function beginsWithEmptyCell(text: string, start: number, delimiter: string, previous: TableRow | undefined): boolean {
  if (delimiter !== '\t' || text[start] !== '\t') return false;
  return readRecord(text, start, delimiter).fields.length === previous?.cells.length;
}

/** The quotes of a comment open no cell. Only a complete row with a name such as `#7` continues in the next line. */
function readComment(text: string, start: number, delimiter: string, previous: TableRow | undefined): TextRecord {
  const end = endOfLine(text, start);
  const inLine = { ...readRecord(text.slice(start, end), 0, delimiter), end };
  if (inLine.quotes !== 'stray') return inLine;
  const name = cellOf(inLine.fields[0]);
  const isName = /^#(?:$| \d+$|#*[^#\s])/.test(name) && !numberCellIn(previous?.cells[0] ?? '');
  if (!isErrorCell(name) && (!isName || (delimiter === ' ' && name === '#'))) return inLine;
  const whole = readRecord(text, start, delimiter);
  const fits = previous ? whole.fields.length === previous.cells.length : name === '#';
  return fits && whole.quotes === 'valid' ? whole : inLine;
}

const isRule = (cells: readonly string[]): boolean => cells.every((cell) => /^(?:[-+=:|]*|```\w*)$/.test(cell));

const areSigns = (cells: readonly string[]): boolean => lengthOf(cells) > 1 && cells.every((cell) => cell.length <= 2);

export const cellOf = (field: string): string => fromText(plainBlanks(field).trim());

/** The cells of a single record, such as the text of a comment. */
export const cellsIn = (record: string, delimiter: string): string[] =>
  readRecord(record, 0, delimiter).fields.map(cellOf);

/** Number of cells without empty ones at the end. */
export const lengthOf = (cells: readonly string[]): number => cells.findLastIndex((cell) => cell !== '') + 1;

/** Converts ascending lines to the rows of a spreadsheet, in which a cell with line breaks takes one row. */
export function sheetRows(lines: readonly number[], continuedLines: readonly number[]): number[] {
  let nAbove = 0;
  return lines.map((line) => {
    while (nAbove < continuedLines.length && continuedLines[nAbove] < line) nAbove++;
    return line - nAbove;
  });
}
