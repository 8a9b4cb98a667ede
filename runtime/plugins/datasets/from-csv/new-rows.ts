/** Encodes rows for predictions. Every row is kept, with or without a label. */
import type { NewRows } from '../../../api/dataset.ts';
import type { Choice } from './choice.ts';
import { createTableEncoder } from './encode-table.ts';
import { classNames, writtenLabel } from './labels.ts';
import { samplesIn } from './samples.ts';

/** @throws FileError */
export function encodeNewRows(choice: Choice, file: string, isFrame?: boolean): NewRows {
  const { all, target, rows } = samplesIn(choice);
  const { labels, nClasses } = all;
  const encoder = createTableEncoder(choice, file, 'predict', isFrame);
  const { table, notes } = encoder;
  const found = encoder.labels();
  const classes = target && nClasses !== null ? classNames(target, { rows, labels, nClasses }) : undefined;
  const unknown = classes ? found.findIndex((label) => typeof label === 'string') : -1;
  if (unknown >= 0)
    notes.push(
      `the class \`${found[unknown]}\` on line ${table.lines[unknown]} is not in the training table, so it is never predicted`,
    );
  return {
    samples: encoder.samples([...found.keys()], new Float64Array(table.nRows)),
    rows: table.sheetRows(),
    labels: found.map((label) =>
      target && typeof label === 'number' ? (classes?.[label] ?? writtenLabel(label, target)) : label,
    ),
    notes,
  };
}
