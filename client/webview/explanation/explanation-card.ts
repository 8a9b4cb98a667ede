/** The sentences and the bar chart that explain one point. */
import type { Explanation } from '../../../runtime/api/explanation.ts';
import { BARS_TITLE, changeBars } from '../../../runtime/report/explanation/change-bars.ts';
import { explanationText } from '../../../runtime/report/explanation/explanation-text.ts';
import { timeText } from '../../../runtime/report/explanation/words.ts';
import { element } from '../element.ts';
import { barList, paragraph } from './explanation-parts.ts';

/** `longest` is the time in s of a bar at full width. `rowTime` is the time that the results show. */
export function explanationCard(explanation: Explanation, longest: number, rowTime: unknown): readonly HTMLElement[] {
  const { time, changes } = explanation;
  const sentences = paragraph(explanationText(explanation), 'explanation-text');
  if (typeof rowTime === 'number' && timeText(rowTime) !== timeText(time)) {
    const warning = `The results show ${timeText(rowTime)}, but this point now takes ${timeText(time)}. Run it again.`;
    sentences.prepend(element('strong', {}, warning), element('br'));
  }
  if (changes.length === 0) return [sentences];
  return [sentences, barList(BARS_TITLE, changeBars(explanation), longest)];
}
