/** The line under the answer: what a rerun has changed or else the reason, and the button **Explain**. */

import { pointsToExplain } from '../../../runtime/report/explanation/points-to-explain.ts';
import { pointName } from '../../../runtime/report/looks/point-look.ts';
import { reasonOf } from '../../../runtime/report/reason/reason.ts';
import type { ResultsView } from '../../messages.ts';
import { element, withBoldNames } from '../element.ts';
import { keepUnits } from '../keep-units.ts';
import type { Row } from '../table/row-of-point.ts';
import { createRerunSentence } from './rerun-sentence.ts';

export interface ReasonLine {
  readonly element: HTMLElement;
  readonly text: HTMLElement;
  /** Whether the text states a result, and is not just the question that the button answers. */
  isResult(): boolean;
  show(view: ResultsView): void;
}

export function createReasonLine(onExplain: (points: readonly Row[]) => void): ReasonLine {
  const text = element('p');
  const button = element('button', { type: 'button', class: 'action' }, 'Explain');
  const root = element('div', { class: 'reason', hidden: true }, text, button);
  let points: readonly Row[] = [];
  const changeOf = createRerunSentence();
  let result: string | undefined;
  button.addEventListener('click', () => onExplain(points));
  return {
    element: root,
    text,
    isResult: () => !root.hidden && result !== undefined,
    show(view) {
      const { report, state } = view;
      const change = changeOf(view);
      // During a run, the winner can still change.
      root.inert = state === 'running';
      if (root.inert) return;
      points = report ? pointsToExplain(report) : [];
      button.hidden = points.length === 0;
      root.hidden = button.hidden && !change;
      if (!report || root.hidden) return;
      const names = points.flatMap((point, index) => pointName(report, point, points[1 - index]) || []);
      const question = `What would improve ${names.map((name) => `\`${name}\``).join(' and ') || 'it'}?`;
      // Cancelled runs and reports of earlier versions have no stored reason.
      result = change ?? report.reason ?? reasonOf(report);
      text.replaceChildren(...withBoldNames(keepUnits(result ?? question)));
      button.title = `Run ${names.join(' and ') || 'it'} again with one change at a time, and list the changes that help`;
    },
  };
}
