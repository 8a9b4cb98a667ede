/** Decides whether a data set has a header, and in which line. Gaps in a sample never make it the header. */
import { areUnits, bare, lengthOf, type TableLayout, type TableRow } from '../table-layout.ts';
import { isErrorCell, isMissing, numberCellIn } from '../table-numbers.ts';
import { NO_RESULT, type PointRow } from '../table-points.ts';
import { hasNumber, type Preview } from './preview.ts';

/** A first row that could be the header or a sample. */
export interface HeaderGuess extends TableRow {
  readonly isHeader: boolean;
}

/** The samples are below `line`. */
export interface Header extends Pick<TableLayout, 'line' | 'head' | 'units'> {
  /** The first line of the table, after any titles. */
  readonly start: number;
  readonly guess?: HeaderGuess;
}

export function findHeader(preview: Preview, hasHeader: boolean | undefined): Header {
  const { rows, comments } = preview;
  const names = hasHeader === false ? undefined : rowOfNames(preview);
  if (names) return headerAt(preview, names);
  const first = firstRow(preview);
  if (hasHeader === false) return numberedColumns(preview, first);
  const { isHeader, isCertain } = judgeFirstRow(preview, first);
  const comment = comments.findLast(({ line, cells }) => line < first.line && cells.length === widthOf(rows));
  if (comment && !isHashSample(comment) && (hasNumber(first) || !isHeader)) return headerAt(preview, comment);
  if (hasHeader || isCertain) return headerAt(preview, first);
  const guess = { line: first.line, cells: first.cells, isHeader };
  return { ...(isHeader ? headerAt(preview, first) : numberedColumns(preview, first)), guess };
}

/** The number of words of a row that another row has in the same column. */
export function countRecurring({ rows }: Preview, row: PointRow): number {
  const recurs = (column: number): boolean =>
    rows.some((other) => other.line !== row.line && other.cells[column] === row.cells[column]);
  return wordColumns(row).filter(recurs).length;
}

const isWord = (cell: string): boolean => !isMissing(cell) && !isErrorCell(cell) && !NO_RESULT.test(cell);

const wordColumns = ({ cells, figures }: PointRow): number[] =>
  cells.flatMap((cell, column) => (!figures[column] && isWord(cell) ? [column] : []));

/** A first sample such as `#N/A,3.5,yes` looks like a header in a comment. */
const isHashSample = ({ cells }: TableRow): boolean =>
  isErrorCell(`#${cells[0]}`) || 2 * cells.filter(numberCellIn).length >= cells.length;

const countFilled = ({ cells }: TableRow): number => cells.filter((cell) => cell !== '').length;

const widthOf = (rows: readonly TableRow[]): number => Math.max(...rows.map(({ cells }) => lengthOf(cells)));

/** Whether a row has a word in a column of numbers, other than a word that samples have there too. */
function namesNumbers({ rows, isNumeric }: Preview, row: PointRow): boolean {
  const isInSample = (column: number): boolean =>
    rows.some((other) => other !== row && other.cells[column] === row.cells[column] && hasNumber(other));
  return wordColumns(row).some((column) => isNumeric[column] && !isInSample(column));
}

/** A title is narrower than the table. Spreadsheets pad it, or a pair such as `Rows,150`, with empty cells. */
function isTitle(preview: Preview, row: PointRow): boolean {
  const { rows, isNumeric } = preview;
  if (row.figures[row.cells.findIndex((cell) => cell !== '')]) return false;
  const width = Math.min(isNumeric.length, widthOf(rows));
  if (row.cells.length < width || row.cells.length > isNumeric.length + 1) return true;
  const isShort = countFilled(row) <= 2 && lengthOf(row.cells) < width;
  return isShort && wordColumns(row).length > 0 && countRecurring(preview, row) === 0;
}

const firstRow = (preview: Preview): PointRow => preview.rows.find((row) => !isTitle(preview, row)) ?? preview.rows[0];

/** The last row of names above the samples. An empty line before it also separates it from a smaller table. */
function rowOfNames(preview: Preview): PointRow | undefined {
  const { rows } = preview;
  let names: PointRow | undefined;
  let isBelowSample = false;
  for (const [index, row] of rows.entries()) {
    const startsTable = index > 0 && 2 * index < rows.length && rows[index - 1].line < row.line - 1;
    if (isBelowSample && !startsTable) continue;
    if (!namesNumbers(preview, row)) {
      isBelowSample ||= hasNumber(row) && !isTitle(preview, row);
      continue;
    }
    if (hasNumber(row) || countFilled(row) < 2 || (names && areUnits(row.cells, names.cells))) continue;
    const isFirst = !isBelowSample && (!names || lengthOf(names.cells) < lengthOf(row.cells));
    const isDistinct = new Set(row.cells).size > 1 && countRecurring(preview, row) === 0;
    if (isFirst || (isDistinct && lengthOf(row.cells) >= widthOf(rows.slice(index)))) names = row;
  }
  return names;
}

function judgeFirstRow(preview: Preview, row: PointRow): { readonly isHeader: boolean; readonly isCertain: boolean } {
  const nWords = wordColumns(row).length;
  const nRecurring = countRecurring(preview, row);
  const numbers = row.cells.filter((_, column) => row.figures[column]);
  // pandas numbers the columns of an array, and leaves the name of its index empty.
  const isNumbered = numbers.length > 1 && numbers.every((cell, index) => cell === String(index));
  const hasGap = row.cells.slice(1, widthOf(preview.rows)).some(isMissing);
  if (isNumbered && nRecurring === 0 && !hasGap) return { isHeader: true, isCertain: true };
  const isAboveIndex = row.cells[0] === '' && !hasGap;
  if (preview.isNumeric.includes(true, isAboveIndex ? 1 : 0))
    return { isHeader: nRecurring === 0 && namesNumbers(preview, row), isCertain: false };
  return { isHeader: 2 * nRecurring < nWords, isCertain: nWords > 0 && nRecurring === 0 };
}

function headerAt({ rows, isNumeric }: Preview, { line, cells }: TableRow): Header {
  const next = rows.find((row) => row.line > line);
  const hasUnits =
    next &&
    !hasNumber(next) &&
    areUnits(next.cells, cells) &&
    next.cells.some((cell, column) => isNumeric[column] && !isMissing(cell));
  return { start: line, head: cells, line: hasUnits ? next.line : line, units: hasUnits ? next.cells.map(bare) : [] };
}

/** Names the columns `0`, `1` and so on, as pandas does. Empty columns get no name. */
function numberedColumns({ rows, isNumeric }: Preview, first: PointRow): Header {
  const samples = rows.filter(({ line }) => line >= first.line);
  const head = isNumeric.map((_, column) => (samples.some(({ cells }) => cells[column]) ? String(column) : ''));
  // The preview can lack first samples that begin with `#`.
  const line = rows.findLast((row) => row.line < first.line)?.line ?? 0;
  return { start: line + 1, line, head, units: [] };
}
