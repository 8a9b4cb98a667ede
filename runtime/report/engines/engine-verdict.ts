/** The verdict of a sweep over engines, which are not ranked. Each operation has its own time, and its own warnings to keep. */

import { isOperation, type Operation, stopConditionOf } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import { namesRead } from '../../base/expr/walk.ts';
import { warningNote } from '../../base/notes/note.ts';
import type { Finding } from '../answers/finding.ts';
import type { Verdict } from '../answers/selection.ts';
import { compareBy } from '../comparison/compare-by.ts';
import { draftComparison } from '../comparison/sentences/describe.ts';
import { fitAt } from '../plans/ranked-plans.ts';
import type { Inquiry } from '../question/question.ts';
import { lowest } from '../question/question.ts';
import { meanOf, ranked } from '../results/finished-points.ts';
import { isIncomplete } from '../statistics/outcomes.ts';
import { differenceSentence, winnerSentence } from './engine-answer.ts';
import { engineAxes } from './engine-axes.ts';

const TIME_METRICS: Readonly<Record<Operation, string>> = {
  allreduce: 'time',
  step: 'stepTime',
  pretrain: 'stepTime',
  train: 'wallClock',
};

/** `plain` is the verdict of the operation, which stands if the engines do not affect it. */
export function engineVerdict(
  plain: Verdict,
  { study, question, points }: Inquiry,
  { comparison, isOfChart }: Finding,
): Verdict {
  const { experiment, results } = study;
  const engines = engineAxes(experiment, results);
  if (engines.length === 0) return plain;
  const { run } = experiment;
  const missed = new Set(points.filter(({ point }) => results.outcomesAt(point).some(isIncomplete)));
  const valid = points.filter((point) => !missed.has(point) && fitAt(point) !== 'does not fit');
  const sweep = {
    results,
    engines,
    times: ranked(valid, (point) => meanOf(point, TIME_METRICS[run.sentence])),
  };
  const difference = differenceSentence(sweep);
  if (!difference) return plain;
  // Without a target or a chart of times, trainings are ranked by their loss. Under a time budget, their times say nothing.
  if ('stop' in run && !stopConditionOf(run) && !drawsTimes(experiment))
    return run.stop.form === 'budget' ? plain : { ...plain, sentences: [...plain.sentences, difference] };
  const [ofChart] = isOfChart && comparison ? draftComparison(comparison) : [];
  // The steps of plans can have different batches.
  const isAsked = question && (experiment.goal || isOperation('pretrain', run));
  const objective = isAsked ? question : lowest(TIME_METRICS[run.sentence], study);
  const winner = winnerSentence(sweep, compareBy(study, objective).main, ofChart);
  const nTight = points.filter((point) => (fitAt(point) ?? 'fits') !== 'fits').length;
  const warnings = [
    missed.size > 0 &&
      warningNote('engines/incomplete', `Runs are incomplete at ${missed.size} of ${points.length} points.`, {
        count: missed.size,
      }),
    nTight > 0 &&
      warningNote('plan/tight', `${nTight} of ${points.length} plans fit tightly or not at all.`, { count: nTight }),
  ];
  return {
    sentences: [winner, difference, ...warnings],
    isWarning: warnings.some(Boolean),
    isFirst: true,
  };
}

function drawsTimes({ charts: [chart], columns }: Experiment): boolean {
  const drawn = chart?.args.value ?? chart?.args.y;
  return drawn?.is === 'figure' && namesRead([drawn.figure.expr], columns).has(TIME_METRICS.train);
}
