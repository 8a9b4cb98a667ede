/** Chooses the trial that represents a search or a tuned grid: the best one, or else the nearest stable one. */
import { isOperation, stopConditionOf } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import { sampleMean } from '../../base/numbers/sample-mean.ts';
import type { Results } from '../results/results.ts';
import type { BoundedRecord } from '../statistics/cost-range.ts';
import { endsEarly, type Outcome } from '../statistics/outcomes.ts';
import { assessTarget } from '../table/not-reached.ts';
import { resultsOfTrial } from './judge-trial.ts';
import { isValid, pointsOfAnswer, type RankedTrial } from './rank-trials.ts';
import type { TrialRecord } from './trials.ts';

export interface Representative extends RankedTrial {
  /** No trial has reached the target with all its seeds, and no run of this one has ended early. */
  readonly isStandIn?: true;
}

/** `ranked` are the trials of one search, best first. The lower ends of the costs of the result hold for all of them. */
export function representativeOf(experiment: Experiment, ranked: readonly RankedTrial[]): Representative | undefined {
  const [best] = ranked;
  if (!best || !isOperation('train', experiment.run) || experiment.run.stop.form !== 'until') return best;
  if (isValid(best) && !experiment.run.stop.every) return best;
  const kept = ranked.filter(({ isDropped }) => !isDropped);
  const all = kept.map(({ records }) => resultsOfTrial(experiment, ...records));
  const { quantities } = all[0];
  if (isValid(best)) {
    const goal = quantities.metricOf(experiment.search!.goals[0].expr);
    // A trial with longer steps can have arrived earlier between two tests.
    const rivals = all.filter((results) =>
      results.outcomesAt(0).every((one) => one === 'reached' || one === 'stopped'),
    );
    return goal && quantities.isCost(goal) ? withLowerEnds(best, all[0], rivals, [goal]) : best;
  }
  const keys = all.map((results) => remoteness(experiment, results));
  const [index] = [...ranked.keys()].sort(
    (a, b) => keys[a].map((key, i) => key - keys[b][i]).find(Boolean) ?? ranked[a].point - ranked[b].point,
  );
  const outcomes = all[index].outcomesAt(0);
  if (outcomes.some(endsEarly) || !outcomes.includes('missed')) return ranked[index];
  const costs = experiment.metrics.map(({ name }) => name).filter(quantities.isCost);
  const stable = all.filter((results) => !results.outcomesAt(0).includes('diverged'));
  return { ...withLowerEnds(ranked[index], all[index], stable, costs), isStandIn: true };
}

/**
 * The trials that the result of one search reports: its representative, or with two goals its front. A search without any
 * result has discarded nothing, so it reports all its trials.
 */
export function reportedTrials(
  ranked: readonly RankedTrial[],
  first: Representative | undefined,
): readonly RankedTrial[] {
  if (!first || !(first.isStandIn ?? isValid(first))) return ranked;
  return first.outcome.values.length > 1 && isValid(first) ? pointsOfAnswer(ranked) : [first];
}

/** Sort keys: stable trials first, then those with more arrivals, then the nearer ones. */
function remoteness({ run, columns }: Experiment, { finished, outcomesAt, scopeAtEnd }: Results): readonly number[] {
  const outcomes = outcomesAt(0);
  const shareOf = (test: (outcome: Outcome) => boolean): number => outcomes.filter(test).length / outcomes.length;
  const distances = finished.map((record, repeat) => {
    if (record?.type !== 'summary') return Number.MAX_VALUE;
    const found = assessTarget(record, stopConditionOf(run)!, columns, scopeAtEnd(0, repeat));
    if (!found.known || found.measured === null || found.limit === undefined) return Number.MAX_VALUE;
    return found.holds ? 0 : Math.abs((found.measured - found.limit) / (found.limit || 1));
  });
  return [shareOf(endsEarly), -shareOf((outcome) => outcome === 'reached'), sampleMean(distances)];
}

/** Gives `trial`, whose results are `own`, the lower ends of the rival with the lowest ones. */
function withLowerEnds(
  trial: RankedTrial,
  own: Results,
  rivals: readonly Results[],
  costs: readonly string[],
): RankedTrial {
  const lowest = costs.flatMap((metric) => {
    const endsOf = (results: Results): readonly number[] =>
      results.finished.map(
        (run) => (run?.type === 'summary' ? results.costs?.rangeOf(run, metric)?.low : undefined) ?? Number.NaN,
      );
    const ownEnds = endsOf(own);
    const ends = rivals
      // A single run can be lucky, so it does not question a best point with more.
      .filter(({ nRepeats }) => !isValid(trial) || nRepeats >= own.nRepeats)
      .map(endsOf)
      .reduce((a, b) => (b.some(Number.isNaN) || sampleMean(b) < sampleMean(a) ? b : a), ownEnds);
    return ends === ownEnds ? [] : [{ metric, ends }];
  });
  if (lowest.length === 0) return trial;
  const bounded = (
    record: TrialRecord,
    i: number,
    { length }: readonly TrialRecord[],
  ): TrialRecord & Pick<BoundedRecord, 'lowerEnds'> => ({
    ...record,
    lowerEnds: Object.fromEntries(
      lowest.map(({ metric, ends }) => [metric, ends.length === length ? ends[i] : sampleMean(ends)]),
    ),
  });
  return { ...trial, records: trial.records.map(bounded), fresh: trial.fresh.map(bounded) };
}
