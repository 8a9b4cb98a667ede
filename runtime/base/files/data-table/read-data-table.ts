/**
 * Reads the table of a data set. Unlike a table of measurements, it needs neither a header nor numbers, and its units
 * can be of any subject.
 */
import { readByRules, type Table, type TableColumn, type TableRules } from '../read-table.ts';
import { lengthOf, normalizedLines, rowsIn, type TableRow, withHashRows } from '../table-layout.ts';
import { numberCellIn } from '../table-numbers.ts';
import { headingIn, inBaseUnits } from '../table-units.ts';
import { commentRowsIn } from './comment-rows.ts';
import { findHeader, type HeaderGuess } from './find-header.ts';
import { previewOf } from './preview.ts';
import { withoutSummaries } from './proven-summaries.ts';
import { withIndexField } from './row-names.ts';
import { sampleRows } from './sample-rows.ts';
import { withValues } from './with-values.ts';

export interface DataTableOptions {
  /** Whether the table has a header; guessed if absent. */
  readonly header?: boolean;
  /** Words and numbers that are read as empty cells. */
  readonly missing?: readonly string[];
}

export interface DataTable extends Table {
  /** Present if the first row could be the header or a sample. */
  readonly guess?: HeaderGuess;
  /** Sentences about skipped parts that hold no data, such as titles. */
  readonly remarks: readonly string[];
}

/** Reads a table with one sample per row. @throws FileError */
export function readDataTable(original: string, { header, missing = [] }: DataTableOptions = {}): DataTable {
  const text = withIndexField(normalizedLines(original));
  const marks = new Set(missing);
  const preview = previewOf(text, marks);
  const { guess, start, ...found } = findHeader(preview, header);
  const { delimiter } = preview;
  const { head, line } = found;
  const skipped = preview.rows.filter((row) => row.line < start);
  const above = skipped.filter(
    (row) =>
      row.figures.filter(Boolean).length > 1 || (row.line === start - 1 && lengthOf(row.cells) === lengthOf(head)),
  );
  // A sample can equal a header of numbers.
  const canRepeat = head.some((name) => name !== '' && !numberCellIn(name));
  const isRepeated = ({ cells }: TableRow): boolean => canRepeat && head.every((name, i) => name === cells[i]);
  let repeated: readonly TableRow[] = [];
  const rules: TableRules = {
    layoutOf(part) {
      const layout = { ...found, delimiter, above };
      const below = rowsIn(part, delimiter, { allowsWords: true }).filter((row) => row.line > line);
      repeated = below.filter(isRepeated);
      const samples = below.filter((row) => !isRepeated(row)).concat(commentRowsIn(part, preview, found).samples);
      return { ...layout, ...withHashRows(part, layout, samples, { allowsWords: true }) };
    },
    pointsIn: (layout, notes) => sampleRows(layout, preview, marks, notes),
    headingIn: (name) => ({ ...headingIn(name), unknownUnit: undefined }),
    equalNames: 'all are read',
  };
  const table = readByRules(text, rules);
  const { disabled, ambiguous } = commentRowsIn(text, preview, found);
  const notes = remarkOn(ambiguous, 'a comment').map(
    (remark) =>
      `${remark}; if \`${ambiguous[0].cells[0]}\` is a value, put it in quotes, and otherwise remove the line`,
  );
  const hasIndex = head[0] === '' && preview.isNumeric[0];
  const remarks = [
    ...remarkOn(
      skipped.filter((row) => !above.includes(row)),
      'a title',
    ),
    ...remarkOn(repeated, 'a repeated header'),
    ...remarkOn(disabled, 'a comment'),
    ...(line >= start && !canRepeat ? [`line ${start} is the header`] : []),
    ...(hasIndex ? ['the unnamed first column is an index'] : []),
  ];
  const columns = marks.size === 0 ? table.columns : table.columns.map((column) => withoutMarks(column, marks));
  return { ...withoutSummaries({ ...table, columns, notes: [...table.notes, ...notes] }), guess, remarks };
}

function remarkOn(rows: readonly TableRow[], what: string): string[] {
  if (rows.length === 0) return [];
  return [`line ${rows[0].line} ${rows.length > 1 ? `and ${rows.length - 1} more are` : 'is'} skipped as ${what}`];
}

/** The mark `-999` also matches `-999.0`. */
function withoutMarks(column: TableColumn, marks: ReadonlySet<string>): TableColumn {
  const { unit, isPartOfName, numbers } = column;
  const values = [...marks]
    .filter(numberCellIn)
    .map((mark) => inBaseUnits(Number(mark.replace(',', '.')), isPartOfName ? undefined : unit));
  const isMarked = (value: number | undefined): boolean => value !== undefined && values.includes(value);
  return withValues(
    column,
    numbers?.map((value) => (isMarked(value) ? undefined : value)),
    () => column.cells.map((cell, row) => (marks.has(cell) || isMarked(numbers?.[row]) ? '' : cell)),
  );
}
