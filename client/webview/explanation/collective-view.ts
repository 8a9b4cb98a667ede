/** One or two opened points of a collective: their explanations, networks and timelines. */
import type { ExplanationProgress } from '../../../runtime/api/explanation.ts';
import type { PointDetails } from '../../../runtime/api/point-details.ts';
import type { ExperimentReport } from '../../../runtime/api/report.ts';
import { changeBars } from '../../../runtime/report/explanation/change-bars.ts';
import { comparisonText } from '../../../runtime/report/explanation/comparison-text.ts';
import type { FromPanel } from '../../messages.ts';
import { element, withBoldNames } from '../element.ts';
import type { PointRequests } from '../point-requests.ts';
import type { Row } from '../table/row-of-point.ts';
import { explanationCard } from './explanation-card.ts';
import { explanationOf, type OpenedPoint } from './opened-point.ts';
import { createPointNetworks } from './point-networks.ts';
import { createPointTimelines } from './point-timelines.ts';
import { countDifferences, showRivals } from './rival-list.ts';

export interface CollectiveView {
  readonly element: HTMLElement;
  /** Requests whatever the points still lack. */
  show(points: readonly OpenedPoint[]): void;
  restyle(): void;
}

export interface CollectiveHost {
  readonly requests: PointRequests;
  post(message: FromPanel): void;
  report(): Pick<ExperimentReport, 'rows' | 'axes' | 'metrics'>;
  onCompare(rival: Row | undefined): void;
}

export function createCollectiveView({ requests, post, report, onCompare }: CollectiveHost): CollectiveView {
  let points: readonly OpenedPoint[] = [];
  const rivals = element('div');
  const status = element('span', { role: 'status' });
  const bar = element('progress', { 'aria-label': 'Simulations' });
  const toggle = element('button', { type: 'button', class: 'action' });
  const progress = element('div', { class: 'explaining' }, status, bar, toggle);
  const comparison = element('p', { class: 'comparison' });
  const cards = element('div', { class: 'explanations' });
  const networks = createPointNetworks(({ axes }, source) => post({ type: 'revealLink', axes, ...source }));
  const timelines = createPointTimelines(networks.select);
  toggle.addEventListener('click', () => (requests.isWaiting() ? cancel() : requestNext()));

  function cancel(): void {
    requests.cancel();
    status.textContent = 'The explanation was cancelled.';
    toggle.textContent = 'Explain';
    bar.hidden = true;
  }

  function showProgress({ done, total }: ExplanationProgress): void {
    bar.max = total;
    bar.value = done;
  }

  function requestNext(): void {
    const point = points.find(({ timeline, explained }) => !timeline || !explained);
    progress.hidden = !point;
    if (!point) return;
    status.textContent = `Finding what limits ${point.name || 'this point'} ...`;
    toggle.textContent = 'Cancel';
    bar.hidden = false;
    bar.removeAttribute('value');
    const onAnswer = (details: PointDetails): void => {
      if (point.timeline) {
        point.explained = details;
        drawExplanations();
      } else {
        point.timeline = details;
        timelines.show(points);
      }
      requestNext();
    };
    requests.ask({ axes: point.axes, ...(point.timeline && { explains: true }) }, onAnswer, showProgress);
  }

  function drawExplanations(): void {
    const named = points.flatMap((point) => {
      const explanation = explanationOf(point);
      return explanation ? [{ ...explanation, name: point.name }] : [];
    });
    comparison.hidden = named.length < 2;
    if (named.length === 2) comparison.replaceChildren(...withBoldNames(comparisonText(named[0], named[1])));
    const longest = Math.max(...named.flatMap(changeBars).map(({ value }) => value));
    cards.replaceChildren(...points.filter(({ explained }) => explained).map((point) => cardOf(point, longest)));
    networks.show(points);
    timelines.highlight();
  }

  function cardOf({ name, axes, explained }: OpenedPoint, longest: number): HTMLElement {
    const card = element('div', {}, ...(name ? [element('h3', {}, name)] : []));
    const row = report().rows.find((one) => countDifferences(one, axes, report().axes) === 0);
    if (explained?.kind === 'explanation') card.append(...explanationCard(explained.explanation, longest, row?.time));
    else if (explained?.kind === 'problem') card.append(element('p', {}, `No explanation: ${explained.message}`));
    return card;
  }

  return {
    element: element(
      'div',
      { class: 'collective' },
      rivals,
      progress,
      comparison,
      cards,
      networks.element,
      timelines.element,
    ),
    show(next) {
      requests.cancel();
      points = next;
      showRivals(rivals, report(), points, onCompare);
      timelines.show(points);
      drawExplanations();
      requestNext();
    },
    restyle() {
      networks.redraw();
      timelines.restyle();
    },
  };
}
