/** How training runs have ended, and the words with which tables, figures and claims say so. */

import type { Expr } from '../../api/expr.ts';
import type { FailureRecord, SummaryRecord } from '../../api/run.ts';
import { STOPPED_BY_USER } from '../../api/unfinished.ts';
import { namesIn } from '../../base/expr/walk.ts';

/** A run without `until` has `finished` after its last step. One with it has `reached` or `missed` its target. */
export type Outcome = 'finished' | 'reached' | 'missed' | 'diverged' | 'failed' | 'stopped';

const EARLY_ENDS: readonly Outcome[] = ['diverged', 'failed', 'stopped'];

export const endsEarly = (outcome: Outcome): boolean => EARLY_ENDS.includes(outcome);
export const isIncomplete = (outcome: Outcome): boolean => outcome === 'missed' || endsEarly(outcome);

/** `holds` evaluates the condition of `until` with the last metrics of the run. */
export function outcomeOfRun(
  record: SummaryRecord | FailureRecord,
  until: Expr | null | undefined,
  holds: (condition: Expr) => boolean,
): Outcome {
  // Charts see a failed run as a summary that has kept its code.
  if ('code' in record) return record.code === STOPPED_BY_USER ? 'stopped' : 'failed';
  const { diverged, elapsedTime, wallClock } = record.metrics;
  if (record.isStopped) return 'stopped';
  if (diverged) return 'diverged';
  if (!until) return 'finished';
  if (record.isMetOnlyByMean) return 'missed';
  // The clock also knows whether any worker had the model that meets the condition.
  const hasReached = typeof elapsedTime === 'number' ? wallClock !== null : holds(until);
  return hasReached ? 'reached' : 'missed';
}

/** `3 of 10 reached the target, 2 diverged`, for the runs of one point. `undefined` if all are complete. */
export function describeOutcomes(outcomes: readonly Outcome[]): string | undefined {
  if (!outcomes.some(isIncomplete)) return undefined;
  if (outcomes.length === 1) return outcomes[0] === 'missed' ? 'missed the target' : outcomes[0];
  const countOf = (outcome: Outcome): number => outcomes.filter((one) => one === outcome).length;
  const counts = EARLY_ENDS.map((end): [number, string] => [countOf(end), end]).filter(([count]) => count > 0);
  if (countOf('reached') + countOf('missed') > 0) counts.unshift([countOf('reached'), 'reached the target']);
  return counts.map(([count, words], i) => `${count}${i === 0 ? ` of ${outcomes.length}` : ''} ${words}`).join(', ');
}

/** With `until diverged > 0`, the steps until divergence are the result. */
export const awaitsDivergence = (until: Expr | null | undefined): boolean =>
  until ? [...namesIn(until)].join() === 'diverged' : false;
