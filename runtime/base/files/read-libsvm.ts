/** Reads the text format of LIBSVM and SVMlight: a line `label index:value index:value ...` for each sample. */
import type { SparseRows } from '../../api/oracles.ts';
import { DecimalScanner, POINT } from './decimal-scanner.ts';
import { FileError } from './file-error.ts';

/** `columns` has the indices as they are written, so they may start at 0 or 1. */
export interface LibsvmFile extends SparseRows {
  readonly labels: Float64Array;
  /** The line of each sample, from 1. */
  readonly lines: readonly number[];
  readonly minIndex: number;
  readonly maxIndex: number;
}

const MAX_INDEX = 100_000_000;
const NEWLINE = 10;
const HASH = 35;
const COLON = 58;
const FORMAT_HINT = 'a line has the form `+1 3:0.5 7:1`';

/** Spaces, tabs, carriage returns and no-break spaces. */
const isBlank = (code: number): boolean => code === 32 || code === 9 || code === 13 || code === 160;
const endsLine = (code: number): boolean => code === NEWLINE || code === HASH || Number.isNaN(code);

/** Comments after `#`, empty lines and `qid:` are skipped. @throws FileError */
export function readLibsvm(text: string): LibsvmFile {
  const scanner = new DecimalScanner(text);
  const columns = new Int32Array(countColons(text));
  const values = new Float64Array(columns.length);
  const labels: number[] = [];
  const lines: number[] = [];
  const starts = [0];
  let count = 0;
  let line = 0;
  let at = 0;

  function hasToken(): boolean {
    while (isBlank(text.charCodeAt(at))) at++;
    return !endsLine(text.charCodeAt(at));
  }
  const token = (): string => text.slice(at, at + 40).split(/\s/)[0];
  const unexpected = (expected: string, hint = FORMAT_HINT): FileError =>
    new FileError(line, `expected ${expected}, found \`${token().replaceAll('`', "'")}\``, hint);
  /** NaN unless a number fills the rest of the token. */
  function lastNumber(from: number): number {
    const value = scanner.read(from, POINT);
    const next = text.charCodeAt(scanner.end);
    return isBlank(next) || endsLine(next) ? value : Number.NaN;
  }
  function readLabel(): void {
    const label = lastNumber(at);
    if (!Number.isFinite(label)) {
      const isList = /[,;]/.test(token());
      throw unexpected(
        'one number as the label',
        isList ? 'a sample has one label; `fromCsv` reads tables' : FORMAT_HINT,
      );
    }
    labels.push(label);
    lines.push(line);
    at = scanner.end;
  }
  function readFeature(): void {
    const index = scanner.read(at, POINT);
    if (!Number.isInteger(index) || text.charCodeAt(scanner.end) !== COLON) throw unexpected('`index:value`');
    if (index < 0 || index > MAX_INDEX) throw unexpected(`an index from 0 to ${MAX_INDEX.toLocaleString('en')}`);
    const value = lastNumber(scanner.end + 1);
    if (!Number.isFinite(value)) throw unexpected('a finite number after the colon');
    columns[count] = index;
    values[count++] = value;
    at = scanner.end;
  }

  for (; at < text.length; at = text.indexOf('\n', at) + 1 || text.length) {
    line++;
    if (!hasToken() && !text.startsWith('#N/A', at)) continue;
    readLabel();
    if (hasToken() && text.startsWith('qid:', at)) at += token().length;
    const first = count;
    while (hasToken()) readFeature();
    sortRow(columns, values, first, count, line);
    starts.push(count);
  }
  if (count === 0) throw new FileError(1, 'expected samples with features, found none', FORMAT_HINT);
  const used = columns.subarray(0, count);
  return {
    starts: Int32Array.from(starts),
    columns: used,
    values: values.subarray(0, count),
    labels: Float64Array.from(labels),
    lines,
    ...rangeOf(used),
  };
}

function countColons(text: string): number {
  let count = 0;
  for (let at = 0; at < text.length; at++) if (text.charCodeAt(at) === COLON) count++;
  return count;
}

function rangeOf(indices: Int32Array): Pick<LibsvmFile, 'minIndex' | 'maxIndex'> {
  let minIndex = MAX_INDEX;
  let maxIndex = 0;
  for (let k = 0; k < indices.length; k++) {
    minIndex = Math.min(minIndex, indices[k]);
    maxIndex = Math.max(maxIndex, indices[k]);
  }
  return { minIndex, maxIndex };
}

/** Sorts the entries from `from` to `to` by column. @throws FileError if a column occurs twice. */
function sortRow(columns: Int32Array, values: Float64Array, from: number, to: number, line: number): void {
  let next = from + 1;
  while (next < to && columns[next] > columns[next - 1]) next++;
  if (next >= to) return;
  const entries = Array.from(columns.subarray(from, to), (column, k) => ({ column, value: values[from + k] }));
  for (const [k, { column, value }] of entries.sort((a, b) => a.column - b.column).entries()) {
    if (column === entries[k - 1]?.column) throw new FileError(line, `expected each index once, found ${column} twice`);
    columns[from + k] = column;
    values[from + k] = value;
  }
}
