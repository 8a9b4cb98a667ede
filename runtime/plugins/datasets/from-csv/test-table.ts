/** The test samples of the `test` argument. */
import type { Finding } from '../../../api/issue.ts';
import type { Dataset } from '../../../api/oracles.ts';
import { FileError, type TableColumn } from '../../../base/index.ts';
import { gapErrors } from './ambiguities.ts';
import type { SplitChoice } from './choice.ts';
import { createTableEncoder, type TableEncoder } from './encode-table.ts';
import { countMissing } from './features.ts';
import { describeSkipped, withAllNumbers } from './incomplete-rows.ts';
import { type Samples, samplesIn } from './samples.ts';

export interface TestTable {
  readonly samples: Dataset;
  /** The row of each sample in a spreadsheet. */
  readonly rows: readonly number[];
  /** Before standardization. */
  readonly labels: readonly number[];
  readonly notes: readonly string[];
  /** Missing numbers, which have the mean of the training rows. */
  readonly nFilled: number;
  readonly errors: readonly Finding[];
}

/** Newest first, because the editor asks after each key press, and every run asks too. */
const recent = new WeakMap<Samples, readonly { readonly file: string; readonly table: TestTable }[]>();
const MAX_CACHED = 4;

/** `undefined` without the argument. @throws FileError */
export function testTableIn(choice: SplitChoice): TestTable | undefined {
  const { test: file } = choice;
  if (typeof file !== 'string') return undefined;
  const training = samplesIn(choice);
  const known = recent.get(training) ?? [];
  const entry = known.find((one) => one.file === file) ?? {
    file,
    table: read(createTableEncoder(choice, file, 'test'), training, choice),
  };
  recent.set(training, [entry, ...known.filter((one) => one !== entry)].slice(0, MAX_CACHED));
  return entry.table;
}

function read(encoder: TableEncoder, training: Samples, choice: SplitChoice): TestTable {
  const { table, notes } = encoder;
  const { all, target, clients, labelScaling: { center, scale } = { center: 0, scale: 1 } } = training;
  const found = target ? encoder.labels() : table.lines.map(() => 0);
  const unknown = all.nClasses === null ? -1 : found.findIndex((label) => typeof label === 'string');
  if (unknown >= 0) {
    const message = `expected a class of the training table, found \`${found[unknown]}\``;
    throw new FileError(table.lines[unknown], message, 'correct the label, or add samples of it to the training table');
  }
  const labelled = [...found.keys()].filter((row) => typeof found[row] === 'number');
  if (labelled.length === 0) {
    const hint = '`syncline predictions --on FILE` predicts rows without labels';
    throw new FileError(1, `expected rows with a value of \`${target?.name}\`, found none`, hint);
  }
  const nIgnored = table.nRows - labelled.length;
  if (nIgnored > 0)
    notes.push(
      `${nIgnored === 1 ? '1 row has' : `${nIgnored} rows have`} no \`${target?.name}\` and cannot be used for testing`,
    );
  const numbers = encoder.featureNumbers();
  const rows = choice.incomplete === 'skipped' ? withAllNumbers(labelled, numbers) : labelled;
  const inputs = training.inputs.map(({ header }, k) => ({ header, numbers: numbers[k] }));
  if (rows.length < labelled.length) notes.push(describeSkipped(labelled.length - rows.length));
  const labels = rows.map((row) => Number(found[row]));
  const samples = encoder.samples(
    rows,
    Float64Array.from(labels, (label) => (label - center) / scale),
  );
  const sheetRows = table.sheetRows();
  return {
    samples: clients ? { ...samples, clients: clientsOf(encoder, clients, rows, training) } : samples,
    rows: rows.map((row) => sheetRows[row]),
    labels,
    notes,
    nFilled: numbers.reduce((sum, column) => sum + (column ? countMissing(column, rows) : 0), 0),
    // One fix covers both tables.
    errors: training.hasGapError
      ? []
      : gapErrors(inputs, rows, choice, (row) => `line ${table.lines[row]} of the test table`),
  };
}

/** Clients keep their numbers, and new ones get the next. */
function clientsOf(encoder: TableEncoder, column: TableColumn, rows: readonly number[], training: Samples): Int32Array {
  const numbers = column.numbers && encoder.numbersOf(column).numbers;
  const ids = rows.map((row) => numbers?.[row] ?? encoder.cellsOf(column)?.[row]);
  const places = new Map<string | number | undefined, number | undefined>(
    training.rows.map((row, i) => [column.numbers?.[row] ?? column.cells[row], training.all.clients?.[i]]),
  );
  for (const id of ids) if (!places.has(id)) places.set(id, places.size);
  return Int32Array.from(ids, (id) => places.get(id) ?? 0);
}
