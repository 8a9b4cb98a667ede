/**
 * The folded details of searches: their best points, what mattered, and their progress. The button that writes the best
 * values to the file stays visible.
 */

import type { ExperimentReport } from '../../runtime/api/report.ts';
import { answersOfSearches, type SearchAnswer, statesBestPoint } from '../../runtime/charts/drawing/search-answer.ts';
import { cellText, withUnitSystems } from '../../runtime/charts/tables/seed-means.ts';
import type { FromPanel } from '../messages.ts';
import { element, prose } from './element.ts';
import { createFold, type FoldState } from './fold.ts';

export interface Searches {
  readonly element: HTMLElement;
  show(report: ExperimentReport | null, isRunning: boolean): void;
}

/** `progress` contains the chart of the search progress. */
export function createSearches(post: (message: FromPanel) => void, folds: FoldState, progress: HTMLElement): Searches {
  const list = element('div', { class: 'search-results' });
  const fold = createFold('Search details', folds, list, progress);
  const write = element('button', { type: 'button', class: 'action' }, 'Write the best values to the file');
  const root = element('section', { class: 'searches', hidden: true }, write, fold.element);
  write.addEventListener('click', () => post({ type: 'writeBest' }));
  let drawn = '';
  return {
    element: root,
    show(report, isRunning) {
      const answers = report ? answersOfSearches(report) : [];
      root.hidden = answers.length === 0;
      fold.setCount(answers.length);
      write.disabled = isRunning || answers.every(({ rows }) => rows.length === 0);
      const isInHeader = answers.length === 1 && statesBestPoint(report?.answer);
      // Replacing an unchanged answer would lose the focus.
      const next = JSON.stringify([answers, isInHeader]);
      if (next === drawn) return;
      drawn = next;
      const headingOf = ({ best }: SearchAnswer) =>
        isInHeader ? [] : [element('p', { class: 'answer' }, ...prose(best))];
      list.replaceChildren(...answers.map((answer) => element('div', {}, ...headingOf(answer), ...detailsOf(answer))));
    },
  };
}

function detailsOf({ mattered, tried, columns, rows }: SearchAnswer): readonly Node[] {
  const head = columns.map(({ name }) => element('th', { scope: 'col' }, name));
  const shown = withUnitSystems(columns, rows);
  const lines = rows.map((row) =>
    element('tr', {}, ...shown.map((column) => element('td', {}, cellText(row, column)))),
  );
  const table = element('table', {}, element('thead', {}, element('tr', {}, ...head)), element('tbody', {}, ...lines));
  const next = element('div', { class: 'scroller', tabindex: 0, role: 'region', 'aria-label': 'Best points' }, table);
  return [
    ...(rows.length > 1 ? [next] : []),
    element('p', { class: 'detail' }, mattered === undefined ? '' : `What mattered: ${mattered}. `, `${tried}.`),
  ];
}
