/** Warns of a first or last sample that is the sum of the others. Only its numbers decide, and it stays a sample. */
import type { Finding } from '../../../api/issue.ts';
import type { DataTable, TableColumn } from '../../../base/index.ts';

type Numbers = NonNullable<TableColumn['numbers']>;

export const SUM_ROW = 'dataset/sum-row';

/** Two terms often add up by chance. */
const MIN_TERMS = 3;
/** A sum that is this many times its largest term can have rounded terms. A column of doublings stays below it. */
const CLEAR_FACTOR = 2.5;
const ROUNDING = 2e-3;
/** From this factor, one column suffices. */
const CERTAIN_FACTOR = 5;

export function sumRowWarnings(
  { lines }: DataTable,
  columns: readonly TableColumn[],
  rows: readonly number[],
): Finding[] {
  const numeric = columns.flatMap(({ header, numbers }) => (numbers ? [{ header, numbers }] : []));
  return [rows[0], rows[rows.length - 1]].flatMap((row): Finding[] => {
    const filled = numeric.filter(({ numbers }) => numbers[row]);
    const sums = filled
      .map(({ header, numbers }) => ({ header, factor: factorOfSum(numbers, row, rows) }))
      .filter(({ factor }) => factor > 1);
    const largest = sums.reduce((most, { factor }) => Math.max(most, factor), 0);
    // A row of totals has no sum of years, prices or rates.
    const isSummary = 2 * sums.length >= filled.length && (sums.length > 1 || largest > CLEAR_FACTOR);
    if (!isSummary && largest < CERTAIN_FACTOR) return [];
    const more = sums.length > 1 ? ` and ${sums.length - 1} more` : '';
    const message = `line ${lines[row]} is read as a sample, but is the sum of the other rows in the column \`${sums[0].header}\`${more}`;
    const hint = 'if it is a total, delete the line or begin it with `# `';
    return [{ code: SUM_ROW, severity: 'warning', message, hint, param: 'file' }];
  });
}

/** The ratio of a cell to the largest other one, if it is their sum; otherwise 0. */
function factorOfSum(numbers: Numbers, row: number, rows: readonly number[]): number {
  const total = numbers[row] ?? 0;
  let sum = 0;
  let largest = 0;
  let nTerms = 0;
  for (const other of rows) {
    const term = numbers[other];
    if (other === row || !term) continue;
    largest = Math.max(largest, Math.abs(term));
    if (largest >= Math.abs(total)) return 0;
    sum += term;
    nTerms++;
  }
  const factor = Math.abs(total) / largest;
  const tolerance = factor > CLEAR_FACTOR ? ROUNDING : 1e-12;
  return nTerms >= MIN_TERMS && Math.abs(sum / total - 1) <= tolerance ? factor : 0;
}
