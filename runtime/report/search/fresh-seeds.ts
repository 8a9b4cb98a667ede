/**
 * The answer of a search from its runs with fresh seeds. Searches that were stored without them keep their own values.
 */

import { mean } from 'simple-statistics';
import { directionOfGoal, type Experiment } from '../../api/plan.ts';
import type { FoundPoint } from '../../api/report.ts';
import { intervalOfMean } from '../../base/expr/intervals.ts';
import { describeOutcomes } from '../statistics/outcomes.ts';
import { judgeTrial, resultsOfTrial, statisticsOfRuns } from './judge-trial.ts';
import { isValid, type RankedTrial } from './rank-trials.ts';
import { goalValue } from './search-charts.ts';
import type { TriedPoint } from './trials.ts';
import { withCopies } from './view-records.ts';

/** The values of the goals at a point: means over its fresh seeds, as soon as it has all `nSeeds` of them. */
export function valuesOfPoint(experiment: Experiment, trial: RankedTrial, nSeeds: number): Omit<FoundPoint, 'axes'> {
  const goals = experiment.search?.goals ?? [];
  const inSearch = goals.map((goal, i) => goalValue(goal, trial, i));
  if (!hasFreshSeeds(trial, nSeeds)) return { values: inSearch };
  const valid = trial.fresh.map((record) => ({ outcome: judgeTrial(experiment, record) })).filter(isValid);
  const ofGoals = goals.map((goal, i) => valid.map((run) => goalValue(goal, run, i)));
  const statistics = statisticsOfRuns(experiment, trial.fresh).map(
    (value, i) => value && (directionOfGoal(goals[i]) === 'lower' ? value : -value),
  );
  const intervals =
    valid.length > 1 && ofGoals.map((values, i) => (statistics[i] === undefined ? intervalOfMean(values) : 0));
  const outcome = describeOutcomes(trial.fresh.flatMap((record) => resultsOfTrial(experiment, record).outcomesAt(0)));
  return {
    values: valid.length > 0 ? ofGoals.map((values, i) => statistics[i] ?? mean(values)) : inSearch,
    fresh: { nSeeds, nValid: valid.length, ...(intervals && { intervals }), inSearch, ...(outcome && { outcome }) },
  };
}

export const hasFreshSeeds = (trial: TriedPoint | undefined, nSeeds: number): boolean =>
  nSeeds > 0 && trial?.fresh.length === nSeeds;

/**
 * A best point with its fresh runs as repeats. After the end of the search, a point without them is deterministic. Before
 * it, and without a result, a trial has only the runs of the search.
 */
export function onFreshSeeds(trial: RankedTrial, nSeeds: number, hasEnded: boolean): TriedPoint {
  if (hasFreshSeeds(trial, nSeeds))
    return { ...trial, records: trial.fresh.map((record, repeat) => ({ ...record, repeat })) };
  return hasEnded && isValid(trial) ? { ...trial, records: withCopies(trial.records, nSeeds) } : trial;
}
