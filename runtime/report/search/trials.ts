/**
 * The records of a search as trials: for each combination of the varied axes, the points that were tried, each with its
 * outcome. Trials are ordinary points; the number of a point is that of its combination times `trialsPerSearch`, plus
 * that of the trial.
 */
import type { Experiment } from '../../api/plan.ts';
import type { AxisValue, FailureRecord, RunRecord, SummaryRecord } from '../../api/run.ts';
import { countPoints } from '../../base/expr/grid.ts';
import { trialsPerSearch, variedAxes } from '../../base/expr/searched-axes.ts';

export type TrialRecord = SummaryRecord | FailureRecord;

export interface TriedPoint {
  /** The number that its records have. */
  readonly point: number;
  /** The searched values; those that do not matter are missing. */
  readonly axes: Readonly<Record<string, AxisValue>>;
  /** One per finished run within the budget. */
  readonly records: readonly TrialRecord[];
  /** The runs with seeds that the trials have not used. */
  readonly fresh: readonly TrialRecord[];
}

/** By combination of the varied axes, and then in the order in which they were chosen. */
export function triedPoints(experiment: Experiment, records: readonly RunRecord[]): readonly (readonly TriedPoint[])[] {
  const perSearch = trialsPerSearch(experiment);
  const found = Array.from({ length: countPoints(variedAxes(experiment)) }, () => new Map<number, TrialRecord[]>());
  for (const record of records) {
    if (record.type !== 'summary' && record.type !== 'failure') continue;
    if (record.experiment !== experiment.name) continue;
    const trials = found[Math.floor(record.point / perSearch)];
    const same = trials?.get(record.point);
    if (same) same.push(record);
    else trials?.set(record.point, [record]);
  }
  return found.map((trials) =>
    [...trials]
      .sort(([a], [b]) => a - b)
      .map(([point, own]) => ({
        point,
        axes: own[0].axes,
        records: own.filter(({ isFresh }) => !isFresh).sort((a, b) => a.repeat - b.repeat),
        fresh: own.filter(({ isFresh }) => isFresh).sort((a, b) => a.repeat - b.repeat),
      }))
      .filter((trial) => trial.records.length > 0)
      .map(withFullCurves),
  );
}

export const isStopped = (record: TrialRecord): boolean => record.type === 'summary' && record.isStopped === true;

const resultOf = (record: TrialRecord): string =>
  JSON.stringify(record.type === 'summary' ? record.metrics : record.message);

/** Whether a run with another seed has the results of the trial, which therefore do not depend on the seed. */
export const repeatsTrial = ({ records }: Pick<TriedPoint, 'records'>, record: TrialRecord): boolean =>
  records.every((own) => resultOf(own) === resultOf(record));

/** Trials store coarse curves. A best trial that does not depend on the seed takes the full one of its only fresh run. */
function withFullCurves(trial: TriedPoint): TriedPoint {
  const [only, ...others] = trial.fresh;
  if (only?.type !== 'summary' || !only.course || others.length > 0 || !repeatsTrial(trial, only)) return trial;
  return { ...trial, records: trial.records.map((record) => ({ ...record, course: only.course })) };
}
