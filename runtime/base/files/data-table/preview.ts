/** The first rows of a data set, which show its separator, its width and the types of its columns. */
import { FileError } from '../file-error.ts';
import {
  commentsIn,
  delimitersOf,
  FIRST_ROWS,
  hashRowsIn,
  headAboveNumbers,
  inLineOrder,
  namedRows,
  noTable,
  rowsIn,
  type TableRow,
} from '../table-layout.ts';
import { numberCellIn } from '../table-numbers.ts';
import { holdsNumbers, type PointRow } from '../table-points.ts';
import { tableUnit } from '../table-units.ts';

export interface Preview {
  readonly delimiter: string;
  /** Includes titles and the header. */
  readonly rows: readonly PointRow[];
  readonly comments: readonly TableRow[];
  readonly isNumeric: readonly boolean[];
}

/** Limits the work for wide tables. */
const MAX_CHARACTERS = 100_000;
const MIN_LINES = 40;

const JSON_OR_MARKUP = /^\s*(?:\{|\[\s*[[{"\d]|<[!?a-z])/i;

/** @throws FileError if there is no table. */
export function previewOf(text: string, missing: ReadonlySet<string>): Preview {
  const start = firstLines(text);
  const aboveNumbers = headAboveNumbers(start);
  if (!aboveNumbers && JSON_OR_MARKUP.test(start)) throw noTable(start);
  const splits = delimitersOf(start).map((delimiter) => splitBy(start, delimiter, missing));
  const [mostRegular] = splits.toSorted((a, b) => b.regular.length - a.regular.length || b.nNumbers - a.nNumbers);
  if (mostRegular.regular.length === 0)
    throw new FileError(1, 'expected a table with at least two columns', 'such as `height,weight,class`');
  // A header above numbers is better evidence than a few more rows of equal width, which can be titles.
  const { delimiter, rows, regular } =
    splits.find(
      (split) => split.delimiter === aboveNumbers?.delimiter && 2 * split.regular.length > mostRegular.regular.length,
    ) ?? mostRegular;
  const withNumbers = regular.slice(Math.max(0, regular.findIndex(hasNumber)));
  // In a short table, titles, names and units can outnumber the samples.
  const typical = regular.length < MIN_LINES && withNumbers.every(hasNumber) ? withNumbers : regular;
  const isNumeric = regular[0].cells.map((_, column) => holdsNumbers(typical, column));
  return { delimiter, rows, comments: commentsIn(start, delimiter), isNumeric };
}

export const hasNumber = ({ figures }: PointRow): boolean => figures.some(Boolean);

/** Empties the cells that are in `missing`. A cell with an ambiguous unit, such as `5K`, is a word. */
export function parseRow({ line, cells: written }: TableRow, missing: ReadonlySet<string>): PointRow {
  // Numbers are compared by value later, and can be names in a header.
  const cells =
    missing.size === 0 ? written : written.map((cell) => (missing.has(cell) && !numberCellIn(cell) ? '' : cell));
  const figures = cells.map((cell) => {
    const number = numberCellIn(cell);
    return number && (number.unit === '' || tableUnit(number.unit)) ? number : undefined;
  });
  return { line, cells, figures };
}

function firstLines(text: string): string {
  let end = 0;
  for (let n = 0; n < MIN_LINES || (n < FIRST_ROWS && end < MAX_CHARACTERS); n++) {
    end = text.indexOf('\n', end) + 1;
    if (end === 0) return text;
  }
  return text.slice(0, end);
}

/** `regular` has the rows of the most frequent width above 1. */
function splitBy(text: string, delimiter: string, missing: ReadonlySet<string>) {
  const plain = namedRows(rowsIn(text, delimiter, { allowsWords: true }), delimiter);
  const hashed = hashRowsIn(text, delimiter);
  // Lines with `#` are only needed if all samples begin with it.
  const hasSamples = plain.length > hashed.length || plain.some(({ cells }) => cells.some(numberCellIn));
  const rows = (hasSamples ? plain : inLineOrder([...plain, ...hashed])).map((row) => parseRow(row, missing));
  const byWidth = new Map<number, PointRow[]>();
  let regular: PointRow[] = [];
  for (const row of rows.filter(({ cells }) => cells.length > 1)) {
    const group = byWidth.get(row.cells.length) ?? [];
    group.push(row);
    byWidth.set(row.cells.length, group);
    if (group.length >= regular.length) regular = group;
  }
  const nNumbers = regular.reduce((sum, { figures }) => sum + figures.filter(Boolean).length, 0);
  return { delimiter, rows, regular, nNumbers };
}
