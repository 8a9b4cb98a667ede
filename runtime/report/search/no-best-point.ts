/**
 * A search in which no trial has a result has no best point. Its closest trial stands in for one, so that tables and notes
 * can say how it ended, but neither its metrics nor its settings have a value.
 */
import type { Expr } from '../../api/expr.ts';
import type { TrialRecord, TriedPoint } from './trials.ts';

export const NO_BEST_POINT = 'the search has no best point, because no trial has a result';

/** A setting of a stand-in: a metric that no run has. */
export const NO_SETTING: Expr = { op: 'name', name: 'searched setting' };

export function asStandIn(trial: TriedPoint): TriedPoint {
  const records = trial.records.map((record) => ({ ...record, trace: undefined, course: undefined, isStandIn: true }));
  return { ...trial, records };
}

export const isStandIn = (record: TrialRecord): boolean => 'isStandIn' in record;
