/** Marks the records of the best trials of searches that are no ordinary runs. The marks are never stored. */
import type { Expr } from '../../api/expr.ts';
import type { TrialRecord, TriedPoint } from './trials.ts';

export const NO_BEST_POINT = 'the search has no best point, because no trial has a result';

/** A setting of a withheld trial: a metric that no run has. */
export const NO_SETTING: Expr = { op: 'name', name: 'searched setting' };

/** A trial whose metrics and settings have no value. It still tells how its runs ended, and the bounds of its costs. */
export function withheld(trial: TriedPoint): TriedPoint {
  const records = trial.records.map((record) => ({ ...record, trace: undefined, course: undefined, isWithheld: true }));
  return { ...trial, records };
}

export const isWithheld = (record: TrialRecord): boolean => 'isWithheld' in record;

/** Repeats a deterministic run, so that it is paired with each seed of a rival. Counts leave the copies out. */
export const withCopies = (records: readonly TrialRecord[], nRepeats: number): readonly TrialRecord[] =>
  Array.from(
    { length: Math.max(nRepeats, records.length) },
    (_, repeat) => records[repeat] ?? { ...records[0], repeat, isCopy: true },
  );

export const isCopy = (record: TrialRecord): boolean => 'isCopy' in record;
