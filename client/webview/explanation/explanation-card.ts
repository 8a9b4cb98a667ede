/** The sentences and the bar chart that explain one point. */
import type { Explanation } from '../../../runtime/api/explanation.ts';
import { BARS_TITLE, type ChangeBar, changeBars } from '../../../runtime/report/explanation/change-bars.ts';
import { explanationText } from '../../../runtime/report/explanation/explanation-text.ts';
import { timeText } from '../../../runtime/report/explanation/words.ts';
import { element, withBoldNames } from '../element.ts';

/** `longest` is the time in s of a bar at full width. `rowTime` is the time that the results show. */
export function explanationCard(explanation: Explanation, longest: number, rowTime: unknown): readonly HTMLElement[] {
  const { time, changes } = explanation;
  const sentences = element('p', { class: 'explanation-text' }, ...withBoldNames(explanationText(explanation)));
  if (typeof rowTime === 'number' && timeText(rowTime) !== timeText(time)) {
    const warning = `The results show ${timeText(rowTime)}, but this point now takes ${timeText(time)}. Run it again.`;
    sentences.prepend(element('strong', {}, warning), element('br'));
  }
  if (changes.length === 0) return [sentences];
  const bars = changeBars(explanation).map((bar) => barItem(bar, longest));
  const caption = element('figcaption', { class: 'detail' }, BARS_TITLE);
  return [sentences, element('figure', { class: 'changes' }, caption, element('ul', {}, ...bars))];
}

function barItem({ label, time, effect, role }: ChangeBar, longest: number): HTMLElement {
  const bar = element('span', { class: 'change-bar' });
  bar.style.width = `${(100 * time) / longest}%`;
  return element(
    'li',
    { 'data-role': role },
    element('span', {}, label.replaceAll('`', '')),
    element('span', { class: 'change-time' }, element('span', { class: 'detail' }, effect), ` ${timeText(time)}`),
    bar,
  );
}
