/** Errors for parts of a table that have two readings. Each reading is a fix, which marks the whole call. */
import type { Finding } from '../../../api/issue.ts';
import type { DataTable, TableColumn } from '../../../base/index.ts';
import { type Choice, MAX_CATEGORIES, MAX_CLASSES } from './choice.ts';
import { type Columns, listArgument } from './choose-columns.ts';
import { hasDigitStrings, wordsAmongNumbers } from './column-kinds.ts';

type Argument = NonNullable<Finding['addArgument']>;

const ambiguous = (
  message: string,
  hint: string,
  [addArgument, ...furtherArguments]: readonly Argument[],
): Finding => ({
  code: 'dataset/ambiguous',
  message,
  hint,
  addArgument,
  furtherArguments,
});

const either = (name: string, texts: readonly string[]): Argument[] => texts.map((text) => ({ name, text }));

export function headerErrors({ guess }: DataTable): Finding[] {
  if (!guess?.isAmbiguous) return [];
  const message = `line ${guess.line} could be the header or a sample`;
  const hint = 'add `header: true` if it names the columns, or `header: false` if it is a sample';
  return [{ ...ambiguous(message, hint, either('header', ['true', 'false'])), code: 'dataset/header' }];
}

/** `used` are the features and the labels. */
export function sumRowErrors({ possibleSums = [], lines }: DataTable, used: readonly TableColumn[]): Finding[] {
  return possibleSums.flatMap(({ row, headers }) => {
    const column = used.find(({ header }) => headers.includes(header));
    if (!column) return [];
    const message = `line ${lines[row]} is the sum of the other rows in the column \`${column.header}\`, so it could be a total or a sample`;
    const hint = 'add `totals: true` to skip it, or `totals: false` to keep it';
    return { ...ambiguous(message, hint, either('totals', ['true', 'false'])), code: 'dataset/sum-row' };
  });
}

/** For columns of the table that are read as numbers. One fix covers all of them. */
export function decimalErrors(table: DataTable, columns: readonly TableColumn[]): Finding[] {
  const message = columns.map((column) => table.amountsOf(column)?.doubt).find(Boolean);
  return message ? [ambiguous(message, 'name the decimal mark in `decimal`', either('decimal', ['","', '"."']))] : [];
}

/** The first cell such as `<0.5` or `about 55`. It says something about its number, so it is not simply missing. */
export const inexactCellOf = (column: TableColumn): string | undefined =>
  wordsAmongNumbers(column).find((word) => /\d/.test(word));

/** A cell such as `1,3`, if other columns have decimal points. */
export const listCellOf = (column: TableColumn): string | undefined =>
  column.numbers && column.note && wordsAmongNumbers(column).length === 0
    ? column.cells.find((cell) => cell.includes(','))
    : undefined;

const describeInexact = (column: TableColumn, cell: string, { lines }: DataTable): string =>
  `expected a number in the column \`${column.header}\`, found \`${cell}\` on line ${lines[column.cells.indexOf(cell)]}`;

const describeList = (column: TableColumn): string =>
  `\`${listCellOf(column)}\` in the column \`${column.header}\` could be a list or a number, because other columns have decimal points`;

/** For features that `numeric` does not name. The fixes of an error cover all columns with its cause. */
export function cellErrors(
  table: DataTable,
  inputs: readonly TableColumn[],
  chosen: Columns,
  choice: Choice,
): Finding[] {
  const open = inputs.filter(({ header }) => !chosen.numeric.some((column) => column.header === header));
  const listed = (name: 'numeric' | 'categorical' | 'omit', columns: readonly TableColumn[]): Argument =>
    listArgument(name, [...(choice[name] ?? []), ...columns.map(({ header }) => header)]);
  const inexact = open.filter(inexactCellOf);
  const lists = choice.decimal === ',' ? [] : open.filter(listCellOf);
  const strings = open.filter((column) => hasDigitStrings(column, table));
  const errors: Finding[] = [];
  if (inexact.length > 0) {
    const hasFewValues = inexact.every(({ cells }) => new Set(cells).size <= MAX_CATEGORIES);
    const hint =
      'write numbers in the table, or list the column in `numeric` to give such cells its mean, in `categorical` or in `omit`';
    const fixes = [
      listed('numeric', inexact),
      ...(hasFewValues ? [listed('categorical', inexact)] : []),
      listed('omit', inexact),
    ];
    errors.push(ambiguous(describeInexact(inexact[0], inexactCellOf(inexact[0]) ?? '', table), hint, fixes));
  }
  const hint = 'list the column in `categorical` or in `numeric`';
  if (lists.length > 0)
    errors.push(ambiguous(describeList(lists[0]), hint, [listed('categorical', lists), listed('numeric', lists)]));
  if (strings.length > 0) {
    const names = strings.map(({ header }) => `\`${header}\``).join(', ');
    const message = `the file stores ${names} as strings of digits, which could be codes or numbers`;
    errors.push(ambiguous(message, hint, [listed('categorical', strings), listed('numeric', strings)]));
  }
  return errors;
}

/**
 * For features that lack numbers. A column in `numeric` has asked for its mean. The checker makes the warning an error,
 * and can still describe the table.
 */
export function gapErrors(
  inputs: readonly Pick<TableColumn, 'header' | 'numbers'>[],
  rows: readonly number[],
  { incomplete, numeric = [] }: Choice,
  placeOf: (row: number) => string,
): Finding[] {
  for (const { numbers, header } of incomplete ? [] : inputs) {
    const row = numbers?.includes(undefined) ? rows.find((one) => numbers[one] === undefined) : undefined;
    if (row === undefined || numeric.includes(header)) continue;
    const message = `${placeOf(row)} has no number in the column \`${header}\`, so its row could be skipped or get the column's mean`;
    const hint =
      'add `incomplete: skipped` to use the complete rows, as R does, or `incomplete: filled` to keep all rows';
    const finding = ambiguous(message, hint, either('incomplete', ['skipped', 'filled']));
    return [{ ...finding, severity: 'warning', data: { isAmbiguous: true } }];
  }
  return [];
}

/** For labels that are read as numbers. Dropping all rows with `<0.5` would bias the fit. */
export function labelCellErrors(table: DataTable, target: TableColumn, chosen: Columns, choice: Choice): Finding[] {
  const cell = inexactCellOf(target) ?? (choice.decimal === ',' ? undefined : listCellOf(target));
  if (cell === undefined || chosen.numeric.some(({ header }) => header === target.header)) return [];
  const asClasses = choice.labels === undefined && new Set(target.cells).size <= MAX_CLASSES;
  const fixes = [
    listArgument('numeric', [...(choice.numeric ?? []), target.header]),
    ...either('labels', asClasses ? ['classes'] : []),
  ];
  const hint = 'write numbers in the table, or list the column in `numeric` to skip such rows';
  if (inexactCellOf(target)) return [ambiguous(describeInexact(target, cell, table), hint, fixes)];
  return [ambiguous(describeList(target), 'if it is a number, list the column in `numeric`', fixes)];
}
