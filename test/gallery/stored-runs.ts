/** The results of the quoted experiments, which `npm run papers -- --write` stores for the table of the gallery. */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Cell, ExperimentReport } from '../../runtime/api/report.ts';
import { isLong, QUOTED, type Quoted, type QuotedName } from './quoted.ts';

const FILE = 'docs/evidence/gallery-runs.json';
const DIGITS = 6;

export interface StoredRuns {
  /** For long experiments: the `codeHash` of the file that ran. */
  readonly code?: string;
  readonly columns: readonly string[];
  /** One per run. */
  readonly rows: readonly (readonly Cell[])[];
}

export const readRuns = (): Readonly<Record<QuotedName, StoredRuns>> => JSON.parse(readFileSync(FILE, 'utf8'));

/** A hash of the text that determines the results, which excludes comments, claims, charts and white space. */
export function codeHash({ file }: Quoted): string {
  const code = readFileSync(`examples/${file}.syncline`, 'utf8')
    .replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, '')
    .replace(/^ {2}(?:expect|chart) .*(?:\r?\n {4}.*)*/gm, '')
    .replace(/\s/g, '');
  return createHash('sha256').update(code).digest('hex').slice(0, 16);
}

/** @throws if a run or a claim has failed, because the verdicts of the gallery rest on the claims. */
export function runsOf(quoted: Quoted, { axes, rows, failures, expectations }: ExperimentReport): StoredRuns {
  const failed = [
    ...failures.map(({ message }) => message),
    ...expectations.filter(({ passed }) => !passed).map(({ text }) => `expect ${text}`),
  ];
  if (failed.length > 0) throw new Error(`\`${quoted.experiment}\` of ${quoted.file} failed: ${failed.join('; ')}`);
  const columns = [...axes.map(({ name }) => name), ...quoted.metrics];
  const rounded = (cell: Cell): Cell => (typeof cell === 'number' ? Number(cell.toPrecision(DIGITS)) : cell);
  return {
    ...(isLong(quoted) && { code: codeHash(quoted) }),
    columns,
    rows: rows.map((row) => columns.map((name) => rounded(row[name]))),
  };
}

export function storeRuns(name: QuotedName, report: ExperimentReport): void {
  const text = JSON.stringify({ ...readRuns(), [name]: runsOf(QUOTED[name], report) }, null, 2);
  const withRowsOnLines = text.replace(/\[\s+([^[\]]*?)\s+\]/g, (_, cells) => `[${cells.replace(/\n\s*/g, ' ')}]`);
  writeFileSync(FILE, `${withRowsOnLines}\n`);
}
