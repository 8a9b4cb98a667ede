/** Which runs a store deletes to stay within its limits. */
import type { PastRun } from './past-run.ts';

export interface StoreLimits {
  readonly nRuns: number;
  readonly bytes: number;
}

export const LIMITS: StoreLimits = { nRuns: 200, bytes: 500e6 };

/** ms for which a deleted run can be brought back. */
const UNDO_TIME = 24 * 3600 * 1000;

export interface SizedRun {
  readonly run: PastRun;
  readonly bytes: number;
}

/** The runs that ended first go first. Running, pinned, named and annotated runs stay, and so does the latest. */
export function expiredRuns(runs: readonly SizedRun[], limits: StoreLimits, now: number): readonly PastRun[] {
  const endOf = ({ run }: SizedRun): number => Date.parse(run.started) + 1000 * run.seconds;
  let nRuns = 0;
  let total = 0;
  return runs
    .toSorted((a, b) => endOf(b) - endOf(a))
    .flatMap(({ run, bytes }) => {
      if (run.deletedAt !== undefined) return now - run.deletedAt > UNDO_TIME ? [run] : [];
      nRuns++;
      total += bytes;
      const isKept = nRuns === 1 || run.state === 'running' || run.pinned || run.name || run.comment;
      return !isKept && (nRuns > limits.nRuns || total > limits.bytes) ? [run] : [];
    });
}
