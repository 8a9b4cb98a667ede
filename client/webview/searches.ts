/**
 * The answers of a search: the best point so far, the next ones, what mattered, and a button that writes the values to
 * the file.
 */

import type { ExperimentReport } from '../../runtime/api/report.ts';
import { answersOfSearches, type SearchAnswer } from '../../runtime/charts/drawing/search-answer.ts';
import { cellText } from '../../runtime/charts/tables/seed-means.ts';
import type { FromPanel } from '../messages.ts';
import { element, prose } from './element.ts';

export interface Searches {
  readonly element: HTMLElement;
  show(report: ExperimentReport | null, isRunning: boolean): void;
}

export function createSearches(post: (message: FromPanel) => void): Searches {
  const root = element('section', { class: 'card searches' });
  const write = element('button', { type: 'button', class: 'action' }, 'Write these values to the file');
  write.addEventListener('click', () => post({ type: 'writeBest' }));
  let drawn = '';
  return {
    element: root,
    show(report, isRunning) {
      const answers = report ? answersOfSearches(report) : [];
      root.hidden = answers.length === 0;
      // Replacing an unchanged answer would lose the focus.
      const next = JSON.stringify([answers, isRunning]);
      if (next === drawn) return;
      drawn = next;
      const heading = element('h2', {}, isRunning ? 'Best so far' : 'Best');
      const canWrite = !isRunning && answers.some(({ rows }) => rows.length > 0);
      root.replaceChildren(heading, ...answers.flatMap(partsOf), ...(canWrite ? [write] : []));
    },
  };
}

function partsOf({ best, mattered, tried, columns, rows }: SearchAnswer): readonly Node[] {
  const head = columns.map(({ name }) => element('th', { scope: 'col' }, name));
  const lines = rows.map((row) =>
    element('tr', {}, ...columns.map((column) => element('td', {}, cellText(row, column)))),
  );
  const table = element('table', {}, element('thead', {}, element('tr', {}, ...head)), element('tbody', {}, ...lines));
  const next = element('div', { class: 'scroller', tabindex: 0, role: 'region', 'aria-label': 'Best points' }, table);
  return [
    element('p', { class: 'answer' }, ...prose(best)),
    ...(rows.length > 1 ? [next] : []),
    element('p', { class: 'detail' }, mattered === undefined ? '' : `What mattered: ${mattered}. `, `${tried}.`),
  ];
}
