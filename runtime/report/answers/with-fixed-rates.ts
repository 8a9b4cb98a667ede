/** Says that a ranking of optimizers holds only at their written learning rates. */
import type { Experiment } from '../../api/plan.ts';
import type { ExperimentReport } from '../../api/report.ts';
import { composeAnswer, sentencesOf } from '../../base/notes/answer.ts';
import { caveatText } from '../comparison/sentences/phrases.ts';
import { verdictOf } from '../notes/headline.ts';
import { fixedRatesOf } from '../tuned/fixed-rates.ts';

export function withFixedRates(report: ExperimentReport, experiment: Experiment): ExperimentReport {
  const fixed = fixedRatesOf(experiment);
  const verdict = verdictOf(report.answer).at(0);
  if (!fixed || !verdict) return report;
  if (fixed.obstacle) return { ...report, fixedRates: { canTune: false, advice: fixed.obstacle } };
  const caveat = caveatText(report.comparison?.criteria[0].caveat);
  const ending = verdict.text.endsWith(`${caveat}.`) ? `${caveat}.` : '.';
  const text = `${verdict.text.slice(0, -ending.length)}, at these learning rates${ending}`;
  const sentences = sentencesOf(report.answer).map((note) => (note === verdict ? { ...verdict, text } : note));
  return {
    ...report,
    answer: composeAnswer(sentences, report.answer),
    fixedRates: { canTune: true, advice: `To tune each method, use \`syncline run FILE ${experiment.name} --tune\`.` },
  };
}
