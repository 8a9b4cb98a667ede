/** Keeps the first chart in sight and in its place. What the header has no room for stands below that chart. */

import { countWords } from '../../../runtime/base/text/count-words.ts';
import type { Headline } from '../../../runtime/report/notes/headline.ts';
import type { ResultsView } from '../../messages.ts';
import { element, withBoldNames } from '../element.ts';
import type { Header } from '../header.ts';
import { createSentenceList } from '../sentence-list.ts';
import type { ReasonLine } from './reason-line.ts';

/** Above the first plot, including buttons and titles, and besides one warning. */
const MAX_WORDS = 70;
/** Reserved for the title of the chart and of its axis. */
const CHART_WORDS = 8;
/** px, as in the style sheet. A wider panel has room for more words. */
const NARROW = 600;

export interface FirstScreen {
  /** The parts that follow the first chart; unused ones are hidden. */
  readonly belowChart: readonly HTMLElement[];
  /** To be called before the header shows a view that continues or replaces the results `before`. */
  hold(before: ResultsView | undefined, view: ResultsView): void;
  /** To be called afterwards. */
  fit(view: ResultsView, headline: Headline | null): void;
}

export function createFirstScreen(header: Header, reason: ReasonLine): FirstScreen {
  const { style, classList } = header.element;
  const moreWarnings = createSentenceList('warnings');
  const movedReason = element('div', { class: 'reason-below', hidden: true });
  const movedAnswer = element('p', { hidden: true });
  let width = window.innerWidth;
  window.addEventListener('resize', () => {
    if (width !== window.innerWidth) style.height = style.minHeight = '';
    width = window.innerWidth;
  });

  return {
    belowChart: [movedReason, movedAnswer, moreWarnings.element],
    hold(before, { experiment, state }) {
      const isContinued = before?.experiment === experiment && (before.state !== 'running' || style.height !== '');
      const { height } = header.element.getBoundingClientRect();
      // A hidden panel has no height.
      style.minHeight = isContinued && height > 0 ? `${height}px` : '';
      style.height = state === 'running' ? style.minHeight : '';
      classList.toggle('is-held', style.height !== '');
    },
    fit({ state, report }, headline) {
      const { answer = '', continuation = '', warnings = [] } = headline ?? {};
      const hasChart = Boolean(report?.charts.length);
      header.warnings.show(hasChart ? warnings.slice(0, 1) : warnings);
      moreWarnings.show(hasChart ? warnings.slice(1) : []);
      movedReason.inert = state === 'running';
      movedAnswer.hidden = true;
      if (movedReason.inert) return;
      const isTight = hasChart && window.innerWidth <= NARROW;
      const nFree = isTight ? MAX_WORDS - CHART_WORDS - header.countWords() : Number.POSITIVE_INFINITY;
      const hasRoom = countWords(reason.text.textContent) <= nFree;
      (hasRoom ? reason.element : movedReason).prepend(reason.text);
      movedReason.hidden = hasRoom || !reason.isResult();
      // The second sentence of a single training is its test result, which stays in sight.
      if (nFree < 0 && continuation && report?.comparison?.candidates.length) {
        header.answer.replaceChildren(...withBoldNames(answer.slice(0, -continuation.length).trimEnd()));
        movedAnswer.replaceChildren(...withBoldNames(continuation));
        movedAnswer.hidden = false;
      }
      document.body.style.setProperty('--above-plot', `${header.element.offsetHeight + heightAbovePlot()}px`);
    },
  };
}

/** px of the first chart's title and legend. */
function heightAbovePlot(): number {
  const chart = document.querySelector('.charts > .chart');
  const plot = chart?.querySelector('.plot');
  return chart && plot ? plot.getBoundingClientRect().top - chart.getBoundingClientRect().top : 0;
}
