/** The sentences and the two lists that explain one training. */
import type { TrainingExplanation } from '../../../runtime/api/training-explanation.ts';
import { continued } from '../../../runtime/base/notes/answer.ts';
import {
  resultText,
  type TrainingBar,
  trainingBars,
} from '../../../runtime/report/explanation/training/training-bars.ts';
import {
  changeName,
  findingsText,
  listed,
  outcomeText,
  shortfallText,
  trainingLimitations,
} from '../../../runtime/report/explanation/training/training-text.ts';
import { element } from '../element.ts';
import { keepUnits } from '../keep-units.ts';
import { type BarControls, barList, folded, paragraph } from './explanation-parts.ts';

/** An incomplete explanation shows all results so far, and draws no conclusion. */
export function trainingCard(
  explanation: TrainingExplanation,
  isComplete: boolean,
  controlsOf: BarControls<TrainingBar>,
): readonly HTMLElement[] {
  const outcome = `On average over ${explanation.runs.length} seeds, ${continued(outcomeText(explanation))}`;
  const text = shortfallText(explanation, explanation.hasTarget) ? outcomeText(explanation) : outcome;
  const lists = trainingBars(explanation).map(({ title, bars }) =>
    barList(title, bars, Math.max(...bars.map(({ value }) => value)), controlsOf),
  );
  const others = listed(explanation, null).map((change) =>
    element(
      'li',
      {},
      keepUnits(changeName(change).replaceAll('`', '')),
      ' ',
      element('span', { class: 'detail' }, keepUnits(resultText(change, explanation))),
    ),
  );
  const results = element('ul', { class: 'other-changes' }, ...others);
  if (!isComplete) return [paragraph(text, 'explanation-text'), ...lists, results];
  return [
    paragraph(`${text} ${findingsText(explanation)}`, 'explanation-text'),
    ...lists,
    folded('Other changes and limitations', results, paragraph(trainingLimitations(explanation).join(' '), 'detail')),
  ];
}
