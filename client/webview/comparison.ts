/**
 * What two compared runs differ in: the changed lines of the file, and the figures with the largest effects. Hidden for
 * a single run.
 */
import { readableCell } from '../../runtime/charts/drawing/format-cell.ts';
import type { ResultsView } from '../messages.ts';
import { element } from './element.ts';
import { largestEffects, pairedRows, ratioText } from './largest-effects.ts';

const MOST_LINES = 12;
const MOST_EFFECTS = 10;

export interface Comparison {
  readonly element: HTMLElement;
  show(view: ResultsView): void;
}

export function createComparison(): Comparison {
  const root = element('section', { class: 'card comparison leads', hidden: true });
  let drawn: ResultsView['before'];
  return {
    element: root,
    show({ report, before, edits }) {
      root.hidden = !report || !before;
      if (!report || !before || before === drawn) return;
      drawn = before;
      const effects = largestEffects(before, report);
      const nUnpaired = before.rows.length + report.rows.length - 2 * pairedRows(before, report).length;
      root.replaceChildren(
        element('h2', {}, 'Changed between the two runs'),
        ...linesOf(edits),
        ...(effects.length === 0
          ? [element('p', { class: 'detail' }, 'The metrics are the same at all points that both runs have.')]
          : tableOf(effects)),
        ...(nUnpaired > 0
          ? [element('p', { class: 'detail' }, `Rows that only one run has, and that are not compared: ${nUnpaired}.`)]
          : []),
      );
    },
  };
}

function linesOf(edits: ResultsView['edits']): HTMLElement[] {
  if (!edits) return [];
  if (edits.length === 0) return [element('p', { class: 'detail' }, 'The text of the file is the same.')];
  const shown = edits.slice(0, MOST_LINES).flatMap(({ isNew, text, file }, i) => [
    ...(file === undefined || file === edits[i - 1]?.file ? [] : [element('p', { class: 'detail' }, `in ${file}`)]),
    // Read aloud, since the sign alone says little.
    element(isNew ? 'ins' : 'del', { 'aria-label': `${isNew ? 'new' : 'removed'}: ${text}` }, text),
  ]);
  return [element('div', { class: 'edits' }, ...shown), ...moreThan(MOST_LINES, edits.length, 'line')];
}

function tableOf(effects: ReturnType<typeof largestEffects>): HTMLElement[] {
  const head = ['metric', 'before', 'now', 'ratio'].map((text) => element('th', { scope: 'col' }, text));
  const rows = effects.slice(0, MOST_EFFECTS).map((effect) => {
    const { place, figure, unit, before, after } = effect;
    const cells = [readableCell(before, unit), readableCell(after, unit), ratioText(effect)];
    const name = element('td', {}, figure, element('p', { class: 'detail' }, place));
    return element('tr', {}, name, ...cells.map((text) => element('td', {}, text)));
  });
  const table = element('table', {}, element('thead', {}, element('tr', {}, ...head)), element('tbody', {}, ...rows));
  return [table, ...moreThan(MOST_EFFECTS, effects.length, 'metric')];
}

function moreThan(most: number, count: number, what: string): HTMLElement[] {
  const more = count - most;
  if (more <= 0) return [];
  return [element('p', { class: 'detail' }, `and ${more.toLocaleString('en')} more ${what}${more === 1 ? '' : 's'}`)];
}
