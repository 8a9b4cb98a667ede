/** Converts the columns of a table to features and labels. */

import type { Finding } from '../../../api/issue.ts';
import type { Dataset } from '../../../api/oracles.ts';
import { FileError, type TableColumn } from '../../../base/index.ts';
import { type Choice, MOST_CLASSES } from './choice.ts';
import { chooseColumns, isBookkeeping, REMARKS } from './choose-columns.ts';
import { createMissingTest, isEmptyColumn } from './missing-words.ts';
import { tableIn } from './table-in.ts';
import {
  cellWarnings,
  headerWarnings,
  identifierWarnings,
  LEFT_OUT,
  tableWarnings,
  textWarnings,
  unlabelledWarnings,
} from './warnings.ts';

export interface Samples {
  readonly all: Dataset;
  /** Sentences about omitted rows and columns. */
  readonly notes: readonly string[];
  /** Name of the column with the labels. */
  readonly label: string;
  readonly hasTextLabels: boolean;
  /** Names of the features with numbers, other than ids. */
  readonly numeric: readonly string[];
  /** Name of a column of remarks whose texts have become features. */
  readonly encodedRemarks?: string;
  /** Missing numbers, which have the mean of their column. */
  readonly nFilled: number;
  /** Whether every feature has the mean 0. */
  readonly isCentered: boolean;
  /** Sentences about skipped parts that hold no data. */
  readonly remarks: readonly string[];
  readonly warnings: readonly Finding[];
}

/** Entries of the feature matrix: 4 GiB. */
const MAX_ENTRIES = 2 ** 29;

/** Recent results, because the editor requests the same table after each key press, and every run does too. */
const recent: { readonly file: string; readonly key: string; readonly samples: Samples }[] = [];

/** @throws FileError */
export function samplesIn(choice: Choice): Samples {
  const { file, label, standardized, client, labels, features, omit, header, missing, categorical } = choice;
  const key = JSON.stringify([label, standardized, client, labels, features, omit, header, missing, categorical]);
  const known = recent.find((one) => one.key === key && one.file === file);
  if (known) return known.samples;
  const samples = read(choice);
  recent.unshift({ file, key, samples });
  recent.length = Math.min(recent.length, 8);
  return samples;
}

function read(choice: Choice): Samples {
  const table = tableIn(choice);
  const { target, clients, categories, indices, doubt, ...chosen } = chooseColumns(table, choice);
  const form = categories.includes(target) ? 'classes' : choice.labels;
  const { rows, ...labelled } = labelledRows(target, table.nRows, { ...choice, labels: form });
  if (rows.length === 0) throw new FileError(1, `expected rows with a value of \`${target.name}\`, found none`);
  const inputs: TableColumn[] = [];
  const writers: FeatureWriter[] = [];
  const ignored = new Map<TableColumn, number>();
  for (const given of chosen.inputs) {
    if (isEmptyColumn(given, rows, choice.missing)) {
      ignored.set(given, 0);
      continue;
    }
    const column = categories.includes(given) ? asWords(given) : given;
    const features = featuresOf(column, rows, choice.standardized);
    if (features.count > MOST_CLASSES && !categories.includes(given)) {
      ignored.set(column, features.count);
      continue;
    }
    if ((writers.length + features.count) * rows.length > MAX_ENTRIES)
      throw new FileError(1, `the features exceed 4 GiB with the column \`${column.header}\``, 'list it in `omit`');
    inputs.push(column);
    for (const writer of features.writers()) writers.push(writer);
  }
  if (writers.length === 0)
    throw new FileError(
      1,
      `expected a column other than \`${target.name}\`, found none to learn from`,
      textWarnings(ignored, choice)[0]?.message,
    );
  let matrix: Float64Array | undefined;
  const all = {
    nSamples: rows.length,
    nFeatures: writers.length,
    ...labelled,
    // Checks only need the shape.
    get features() {
      matrix ??= matrixOf(writers, rows.length);
      return matrix;
    },
    ...(clients && { clients: clientsOf(clients, rows, choice) }),
  };
  const nFilled = inputs.reduce(
    (sum, { numbers }) => (numbers?.includes(undefined) ? sum + countMissing(numbers, rows) : sum),
    0,
  );
  const numeric = inputs.filter(({ numbers, header }) => numbers && !isBookkeeping(header)).map(({ header }) => header);
  const roles = [target, ...(clients ? [clients] : [])].filter((column) => !categories.includes(column));
  const warnings = [
    ...headerWarnings(table),
    ...(doubt ? [doubt] : []),
    ...identifierWarnings(inputs, choice),
    ...tableWarnings(table),
    ...cellWarnings([...inputs, ...roles], choice),
    ...unlabelledWarnings(target, table.nRows - rows.length, choice),
    ...textWarnings(ignored, choice),
  ];
  return {
    all,
    notes: warnings.filter(({ code }) => code === LEFT_OUT).map(({ message }) => message),
    label: target.header,
    hasTextLabels: !target.numbers,
    numeric,
    encodedRemarks: inputs.find(({ header, numbers }) => REMARKS.test(header) && !numbers)?.header,
    nFilled,
    isCentered: choice.standardized && inputs.every(({ numbers }) => numbers),
    remarks: [...table.remarks, ...indices.map(({ header }) => `the column \`${header}\` is skipped as an index`)],
    warnings,
  };
}

/** `1` and `1.0` are the same category. */
const asWords = ({ name, header, cells, numbers }: TableColumn): TableColumn => ({
  name,
  header,
  cells: cells.map((cell, row) => String(numbers?.[row] ?? cell)),
});

/** A word in a column of numbers can be a class, but it is no real label. */
function labelledRows(column: TableColumn, nRows: number, { labels: form, missing }: Choice) {
  const isMissing = createMissingTest(column, missing);
  const filled = Array.from({ length: nRows }, (_, row) => row).filter((row) => !isMissing(row));
  const { labels, nClasses } = labelsOf(column, filled, form);
  const isKnown = (_: number, index: number): boolean => !Number.isNaN(labels[index]);
  return { rows: filled.filter(isKnown), labels: labels.filter(isKnown), nClasses };
}

/** Classes are numbered in the order of their words or numbers. */
function labelsOf(column: TableColumn, rows: readonly number[], form: Choice['labels']) {
  const { numbers } = column;
  const values = rows.map((row) => numbers?.[row] ?? column.cells[row]);
  const different = [...new Set(values)].sort((a, b) =>
    typeof a === 'number' && typeof b === 'number' ? a - b : String(a) < String(b) ? -1 : 1,
  );
  const isWhole = different.every((value) => typeof value !== 'number' || Number.isInteger(value));
  const isClass =
    numbers === undefined ||
    (form ? form === 'classes' : isWhole && different.length <= MOST_CLASSES && different.length < rows.length);
  if (!isClass) return { labels: Float64Array.from(values, Number), nClasses: null };
  const place = new Map(different.map((value, i) => [value, i]));
  return { labels: Float64Array.from(values, (value) => place.get(value)!), nClasses: different.length };
}

/** Clients are numbered in the order in which they first appear. */
function clientsOf(column: TableColumn, rows: readonly number[], { missing }: Choice): Int32Array {
  const { name, cells, numbers } = column;
  const nMissing = rows.filter(createMissingTest(column, missing)).length;
  if (nMissing > 0) throw new FileError(1, `expected a client in every row, found ${nMissing} without a \`${name}\``);
  const places = new Map<string | number, number>();
  return Int32Array.from(rows, (row) => {
    const id = numbers?.[row] ?? cells[row];
    if (!places.has(id)) places.set(id, places.size);
    return places.get(id) ?? 0;
  });
}

/** Writes one feature of all samples. */
type FeatureWriter = (out: Float64Array) => void;
type Numbers = NonNullable<TableColumn['numbers']>;

/** Features that are copied together, so that each write fills a cache line of the matrix. */
const BLOCK = 8;

function matrixOf(writers: readonly FeatureWriter[], nSamples: number): Float64Array {
  const matrix = new Float64Array(nSamples * writers.length);
  const block = new Float64Array(nSamples * Math.min(BLOCK, writers.length));
  for (let start = 0; start < writers.length; start += BLOCK) {
    const width = Math.min(BLOCK, writers.length - start);
    for (let j = 0; j < width; j++) writers[start + j](block.subarray(j * nSamples, (j + 1) * nSamples));
    for (let i = 0; i < nSamples; i++) {
      for (let j = 0; j < width; j++) matrix[i * writers.length + start + j] = block[j * nSamples + i];
    }
  }
  return matrix;
}

const countMissing = (numbers: Numbers, rows: readonly number[]): number =>
  rows.reduce((count, row) => (numbers[row] === undefined ? count + 1 : count), 0);

function writeNumbers(numbers: Numbers, rows: readonly number[], standardized: boolean, out: Float64Array): void {
  const nKnown = Math.max(1, rows.length - countMissing(numbers, rows));
  let mean = 0;
  for (const row of rows) mean += (numbers[row] ?? 0) / nKnown;
  for (let i = 0; i < out.length; i++) out[i] = numbers[rows[i]] ?? mean;
  if (!standardized) return;
  // The mean of a constant column has a rounding error, which the division would scale to 1.
  const first = numbers[rows.find((row) => numbers[row] !== undefined) ?? 0];
  if (rows.every((row) => (numbers[row] ?? first) === first)) {
    out.fill(0);
    return;
  }
  let variance = 0;
  for (let i = 0; i < out.length; i++) variance += (out[i] - mean) ** 2 / out.length;
  const deviation = Math.sqrt(variance);
  for (let i = 0; i < out.length; i++) out[i] = deviation > 0 ? (out[i] - mean) / deviation : 0;
}

/** The writers are made on request, because a column of names has as many words as rows. */
function featuresOf(
  column: TableColumn,
  rows: readonly number[],
  standardized: boolean,
): { readonly count: number; writers(): FeatureWriter[] } {
  const { numbers } = column;
  if (numbers) return { count: 1, writers: () => [(out) => writeNumbers(numbers, rows, standardized, out)] };
  const { cells } = column;
  const words = new Set(rows.map((row) => cells[row]));
  return {
    count: words.size,
    writers: () => [...words].sort().map((word) => (out) => out.set(rows.map((row) => (cells[row] === word ? 1 : 0)))),
  };
}
