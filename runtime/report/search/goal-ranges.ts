/** What a search with `until` leaves open about its goals: their lower ends, and the trials that may be better than its best one. */
import { stopConditionOf } from '../../api/operations.ts';
import { directionOfGoal, type Experiment } from '../../api/plan.ts';
import type { SearchResult } from '../../api/report.ts';
import { createScores } from '../comparison/scores.ts';
import { arriveTogether, earliestOf, mayStillLead, type Score } from '../comparison/verdict.ts';
import { createLowerBounds } from '../statistics/range-ends.ts';
import type { Views } from './create-search-report.ts';
import { resultsOfTrial } from './judge-trial.ts';
import { isValid, type RankedTrial } from './rank-trials.ts';
import { isStopped } from './trials.ts';
import { resultsOfView } from './views.ts';

type GoalRanges = Pick<SearchResult, 'lowerBounds' | 'nWithinResolution'>;

/** The returned function takes the index of a search. */
export function createGoalRanges(planned: Experiment, { best, ranked }: Views): (point: number) => GoalRanges {
  if (!stopConditionOf(planned.run)) return () => ({});
  const goals = planned.search?.goals ?? [];
  const results = resultsOfView(best);
  const scores = goals.map(({ expr }) => createScores({ experiment: best.experiment, results, planned }, expr));
  return (point) => {
    const lowerBounds = scores.map((scoreAt) => {
      const score = scoreAt(point);
      return (score && (score.isLowerBound ? score.value : earliestOf(score))) ?? null;
    });
    const isRanked = results.costs?.hasInterval && goals.length === 1 && directionOfGoal(goals[0]) === 'lower';
    const nWithinResolution = isRanked ? countOverlapping(planned, ranked[point]) : 0;
    return {
      ...(lowerBounds.some((bound) => bound !== null) && { lowerBounds }),
      ...(nWithinResolution > 0 && { nWithinResolution }),
    };
  };
}

function countOverlapping(experiment: Experiment, [best, ...others]: readonly RankedTrial[]): number {
  const [{ expr }] = experiment.search?.goals ?? [];
  const resultsOf = ({ records }: RankedTrial) => resultsOfTrial(experiment, ...records);
  const scoreOf = (trial: RankedTrial): Score | undefined =>
    isValid(trial) ? createScores({ experiment, results: resultsOf(trial), planned: experiment }, expr)(0) : undefined;
  const first = scoreOf(best);
  if (!first) return 0;
  return others.filter((trial) => {
    const score = scoreOf(trial);
    if (score && arriveTogether(first, score)) return false;
    const low = trial.records.some(isStopped)
      ? createLowerBounds(resultsOf(trial))(expr, 0)
      : score && earliestOf(score);
    return low !== undefined && mayStillLead({ value: low, isLowerBound: true }, first);
  }).length;
}
