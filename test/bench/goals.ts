/** Judges the rows of all benchmarks, sets the exit code, and passes the verdicts on to the summary of `all.ts`. */
import { appendFileSync } from 'node:fs';
import { OPEN_GOALS } from './open-goals.ts';

/** `open`: the goal is missed, but by no more than `open-goals.ts` records. `skipped`: the peer is not installed. */
export type Verdict = 'met' | 'open' | 'MISSED' | 'skipped';

export interface JudgedRow {
  readonly name: string;
  /** The measured cost divided by its goal, so that 1 or less meets the goal. */
  readonly ratio?: number | null;
  readonly verdict: Verdict;
}

/** Names the file to which each judged row is appended, as a line of JSON. */
export const ROWS_VARIABLE = 'SYNCLINE_BENCH_ROWS';
/** The exit code if only open goals are missed. */
export const ONLY_OPEN = 2;
/** How much ratios vary between runs on a shared machine. */
const NOISE = 1.3;

/** `recorded` is the ratio of an open goal. NaN, the ratio of a failed measurement, misses every goal. */
export function verdictOf(ratio: number | undefined, recorded = 0): Verdict {
  if (ratio === undefined) return 'skipped';
  if (ratio <= 1) return 'met';
  return ratio <= NOISE * recorded ? 'open' : 'MISSED';
}

export function exitCodeOf(verdicts: readonly Verdict[]): number {
  if (verdicts.includes('MISSED')) return 1;
  return verdicts.includes('open') ? ONLY_OPEN : 0;
}

const verdicts: Verdict[] = [];

/** Returns the verdict to print. A row with several goals passes the largest of its ratios. */
export function judge(label: string, ratio: number | undefined): Verdict {
  const name = label.trim();
  const verdict = verdictOf(ratio, OPEN_GOALS[name]);
  verdicts.push(verdict);
  process.exitCode = exitCodeOf(verdicts);
  const file = process.env[ROWS_VARIABLE];
  if (file) appendFileSync(file, `${JSON.stringify({ name, ratio, verdict } satisfies JudgedRow)}\n`);
  return verdict;
}
