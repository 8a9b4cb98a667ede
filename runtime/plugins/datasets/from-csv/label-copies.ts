/** Finds a feature that repeats the classes under other names, as `label_text` does beside `label`. */
import type { Finding } from '../../../api/issue.ts';
import type { TableColumn } from '../../../base/index.ts';
import type { Choice } from './choice.ts';
import type { LabelledRows } from './labels.ts';
import { listArgument } from './warnings.ts';

/** In fewer rows, a feature can agree with the classes by chance. */
const MIN_ROWS = 20;

export function labelCopyWarnings(
  inputs: readonly TableColumn[],
  target: TableColumn | undefined,
  labelled: LabelledRows,
  { features, omit = [] }: Choice,
): Finding[] {
  const { rows, nClasses } = labelled;
  if (!target || features || nClasses === null || nClasses < 2 || rows.length < MIN_ROWS) return [];
  const copies = inputs.filter((column) => areNamedAlike(column, target) && hasValuePerClass(column, labelled));
  const addArgument = listArgument('omit', [...omit, ...copies.map(({ header }) => header)]);
  return copies.map(({ header }) => ({
    code: 'dataset/label-copy',
    severity: 'warning',
    message: `the column \`${header}\` is a feature, but repeats the labels of \`${target.header}\``,
    hint: 'the model can read the class from it; list it in `omit`, or list the intended columns in `features`',
    addArgument,
  }));
}

/** The word for the encoding is removed, so that `label_text`, `labelId` and `label` all give `label`. */
const stemOf = ({ header }: TableColumn): string =>
  header.replace(/[ _.-]?(?:text|names?|str|label|id|idx|index|code|num|encoded)$/i, '').toLowerCase() ||
  header.toLowerCase();

/** A perfect predictor with an unrelated name can be the subject of the study. */
const areNamedAlike = (a: TableColumn, b: TableColumn): boolean => stemOf(a) === stemOf(b);

/** Whether each class has one value, and no two classes have the same. */
function hasValuePerClass(column: TableColumn, { rows, labels, nClasses }: LabelledRows): boolean {
  const values = column.numbers ?? column.cells;
  const byClass = new Map(rows.map((row, i) => [labels[i], values[row]]));
  return new Set(byClass.values()).size === nClasses && rows.every((row, i) => byClass.get(labels[i]) === values[row]);
}
