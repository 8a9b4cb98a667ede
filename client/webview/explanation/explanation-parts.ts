/** The parts that the explanations of collectives and trainings share: sentences, bar charts and folds. */
import type { SourceLine } from '../../../runtime/api/explanation.ts';
import type { ChangeBar } from '../../../runtime/report/explanation/change-bars.ts';
import { element, withBoldNames } from '../element.ts';
import { keepUnits } from '../keep-units.ts';

type OnReveal = (source: SourceLine) => void;

/** Names are in backticks. */
export const paragraph = (text: string, className?: string): HTMLElement =>
  element('p', { class: className }, ...withBoldNames(keepUnits(text)));

export const folded = (title: string, ...content: readonly HTMLElement[]): HTMLDetailsElement =>
  element('details', { class: 'explanation-fold' }, element('summary', {}, title), ...content);

/** `longest` is the value of a bar at full width. */
export function barList(title: string, bars: readonly ChangeBar[], longest: number, onReveal?: OnReveal): HTMLElement {
  const items = bars.map((bar) => barItem(bar, longest, onReveal));
  const caption = title && element('figcaption', { class: 'detail' }, title);
  return element('figure', { class: 'changes' }, caption, element('ul', {}, ...items));
}

function barItem(
  { label, value, valueText, effect, role, source }: ChangeBar,
  longest: number,
  onReveal?: OnReveal,
): HTMLElement {
  const bar = element('span', { class: 'change-bar' });
  bar.style.width = `${(100 * value) / longest}%`;
  const text = keepUnits(label.replaceAll('`', ''));
  const name = source
    ? element('button', { type: 'button', class: 'link', title: `Go to line ${source.line}` }, text)
    : element('span', {}, text);
  if (source) name.addEventListener('click', () => onReveal?.(source));
  const detail = element('span', { class: 'detail' }, keepUnits(effect));
  const result = element('span', { class: 'change-time' }, detail, ` ${keepUnits(valueText)}`);
  return element('li', { 'data-role': role }, name, result, value > 0 ? bar : '');
}
