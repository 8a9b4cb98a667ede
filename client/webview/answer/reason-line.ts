/** The line under the answer: its reason, and the button **Explain**. */

import { pointsToExplain } from '../../../runtime/report/explanation/points-to-explain.ts';
import { pointName } from '../../../runtime/report/looks/point-look.ts';
import { reasonOf } from '../../../runtime/report/reason/reason.ts';
import type { ResultsView } from '../../messages.ts';
import { element, withBoldNames } from '../element.ts';
import { keepUnits } from '../keep-units.ts';
import type { Row } from '../table/row-of-point.ts';

export interface ReasonLine {
  readonly element: HTMLElement;
  show(view: ResultsView): void;
}

export function createReasonLine(onExplain: (points: readonly Row[]) => void): ReasonLine {
  const text = element('p');
  const button = element('button', { type: 'button', class: 'action' }, 'Explain');
  const root = element('div', { class: 'reason', hidden: true }, text, button);
  let points: readonly Row[] = [];
  button.addEventListener('click', () => onExplain(points));
  return {
    element: root,
    show({ report, state }) {
      // During a run, the winner can still change.
      root.inert = state === 'running';
      if (root.inert) return;
      points = report ? pointsToExplain(report) : [];
      root.hidden = points.length === 0;
      if (!report || root.hidden) return;
      const names = points.flatMap((point, index) => pointName(report, point, points[1 - index]) || []);
      const question = `What would improve ${names.map((name) => `\`${name}\``).join(' and ') || 'it'}?`;
      // Cancelled runs and reports of earlier versions have no stored reason.
      text.replaceChildren(...withBoldNames(keepUnits(report.reason ?? reasonOf(report) ?? question)));
      button.title = `Run ${names.join(' and ') || 'it'} again with one change at a time, and list the changes that help`;
    },
  };
}
