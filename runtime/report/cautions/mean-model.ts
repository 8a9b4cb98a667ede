/**
 * Warns if a verdict on time rests on the mean of the workers' models. No worker has this model between two averages,
 * and the run has not paid for it.
 */

import type { SummaryRecord } from '../../api/run.ts';
import { warningNote } from '../../base/notes/note.ts';
import { sampleMean } from '../../base/numbers/sample-mean.ts';
import { formatQuantity } from '../../base/units/format.ts';
import type { Reported, Verdict } from '../answers/selection.ts';
import { quoted, rounded } from '../answers/words.ts';
import { CONSENSUS_ERROR, LEAST_CONSENSUS_ERROR } from '../comparison/companions.ts';
import { type FinishedPoint, isAt } from '../results/finished-points.ts';
import { curveOf, isOfMeanModel } from '../statistics/curves.ts';
import { defineCaution } from './caution.ts';

export const meanModel = defineCaution({
  find: (reported, verdict) => unpaidArrival(reported, verdict) ?? unpaidLead(reported, verdict),
  word(facts) {
    const name = quoted(facts.name);
    if (!('rival' in facts)) {
      const text = `The time of ${name} is for the mean of its workers' models, which no worker has. Use \`until\` for the time at which a worker has such a model.`;
      return warningNote('training/mean-model', text, { point: facts.name });
    }
    const { metric, value, time, rival } = facts;
    const model =
      time > 0
        ? `of its last average, after ${formatQuantity(time, 's')}`
        : 'from which it started, its only common one';
    const text = `${name} leads only with the mean of its workers' models, which no worker has. With the model ${model}, its ${metric} is ${rounded(value)}, against ${rounded(rival.value)} for ${quoted(rival.name)}.`;
    return warningNote('training/unpaid-lead', text, { point: facts.name, value, time, rival: rival.name });
  },
});

/** Runs on a device, runs with `until`, and records up to version 0.12.0 have no curve at their averages. */
function lacksAverages(run: SummaryRecord): boolean {
  const curve = curveOf(run);
  const distances = curve?.values[CONSENSUS_ERROR] ?? [];
  return !curve?.atAverages && distances.some((distance) => Number(distance) > LEAST_CONSENSUS_ERROR);
}

function unpaidArrival({ points }: Reported, { comparison }: Verdict): { readonly name: string } | undefined {
  const races = (comparison?.criteria ?? []).filter(
    ({ form, quantity, levelOf }) => form === 'arrival' && quantity.unit === 's' && isOfMeanModel(levelOf?.label),
  );
  return races
    .flatMap(({ conditions }) => conditions.flatMap(({ ranking }) => ranking))
    .find(
      ({ point, shortfall }) =>
        !shortfall && points.some((one) => point && isAt(one, point) && one.runs.some(lacksAverages)),
    );
}

/** The leader of a time budget, if a rival is ahead of the model of its last average. */
function unpaidLead({ study, points }: Reported, { comparison }: Verdict) {
  const { run } = study.experiment;
  const isTimeBudget = 'stop' in run && run.stop.form === 'budget' && run.stop.budget.axis === 'wallClock';
  const criterion = comparison?.criteria[0];
  if (!isTimeBudget || !criterion || criterion.form === 'arrival' || !isOfMeanModel(criterion.quantity.label))
    return undefined;
  const metric = criterion.quantity.label;
  const sign = criterion.better === 'lower' ? 1 : -1;
  for (const { ranking, nLeaders } of criterion.conditions) {
    const [leader, rival] = [ranking[0], ranking.at(nLeaders)];
    const finished = points.find((one) => leader?.point && isAt(one, leader.point));
    if (!finished || nLeaders === 0 || !rival || rival.shortfall) continue;
    const value = atLastAverage(finished, metric);
    if (sign * value > sign * Number(rival.value)) {
      const time = atLastAverage(finished, 'wallClock');
      return { name: leader.name, metric, value, time, rival: { name: rival.name, value: Number(rival.value) } };
    }
  }
  return undefined;
}

/** The mean over the seeds; NaN if a run has no such sample. */
const atLastAverage = ({ runs }: FinishedPoint, metric: string): number =>
  sampleMean(runs.map((run) => curveOf(run)?.atAverages?.values[metric]?.at(-1) ?? Number.NaN));
