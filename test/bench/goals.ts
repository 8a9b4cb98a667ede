/** Judges the rows of all benchmarks, sets the exit code, and passes the verdicts on to the summary of `all.ts`. */
import { appendFileSync } from 'node:fs';
import { median } from 'simple-statistics';
import { OPEN_GOALS } from './open-goals.ts';

/**
 * `open`: the goal is not reached, but the cost is within the noise of the goal or of its entry in `open-goals.ts`.
 * `MISSED`: a regression beyond that noise. `skipped`: the peer is not installed.
 */
export type Verdict = 'met' | 'open' | 'MISSED' | 'skipped';

export interface JudgedRow {
  readonly name: string;
  /** The measured cost divided by its goal, so that 1 or less meets the goal. */
  readonly ratio?: number | null;
  readonly verdict: Verdict;
}

/** Names the file to which each judged row is appended, as a line of JSON. */
export const ROWS_VARIABLE = 'SYNCLINE_BENCH_ROWS';
/** Ratios of the same code differ by up to this factor between complete runs on a shared machine. */
const NOISE = 1.3;

/** `recorded` is the ratio of an open goal. NaN, the ratio of a failed measurement, misses every goal. */
export function verdictOf(ratio: number | undefined, recorded = 1, noise = NOISE): Verdict {
  if (ratio === undefined) return 'skipped';
  if (ratio <= 1) return 'met';
  return ratio <= noise * recorded ? 'open' : 'MISSED';
}

/** Judges the median of repeated measurements. Their own spread is the noise, if it exceeds the usual one. */
export function judgeRepeated(name: string, ratios: readonly number[]): JudgedRow {
  if (ratios.some(Number.isNaN)) return { name, verdict: 'MISSED' };
  const ratio = median([...ratios]);
  const noise = Math.max(NOISE, ratio / Math.min(...ratios));
  return { name, ratio, verdict: verdictOf(ratio, OPEN_GOALS[name], noise) };
}

/** Returns the verdict to print. A row with several goals passes the largest of its ratios. */
export function judge(label: string, ratio: number | undefined): Verdict {
  const name = label.trim();
  const verdict = verdictOf(ratio, OPEN_GOALS[name]);
  const file = process.env[ROWS_VARIABLE];
  if (file) appendFileSync(file, `${JSON.stringify({ name, ratio, verdict } satisfies JudgedRow)}\n`);
  else if (verdict === 'MISSED') process.exitCode = 1;
  return verdict;
}
