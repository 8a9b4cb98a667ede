/** Keeps the first chart in sight and in its place. What the header has no room for stands below that chart. */

import { countWords } from '../../../runtime/base/text/count-words.ts';
import type { ResultsView } from '../../messages.ts';
import { element } from '../element.ts';
import type { Header } from '../header.ts';
import { createSentenceList } from '../sentence-list.ts';
import type { ReasonLine } from './reason-line.ts';

/** Above the first plot, including buttons and titles, and besides one warning. */
const MAX_WORDS = 70;
/** Reserved for the title of the chart and of its axis. */
const CHART_WORDS = 8;

export interface FirstScreen {
  /** The parts that follow the first chart; unused ones are hidden. */
  readonly belowChart: readonly HTMLElement[];
  /** To be called before the header shows a view that continues or replaces the results `before`. */
  hold(before: ResultsView | undefined, view: ResultsView): void;
  /** To be called afterwards. */
  fit(view: ResultsView, warnings: readonly string[]): void;
}

export function createFirstScreen(header: Header, reason: ReasonLine): FirstScreen {
  const { style, classList } = header.element;
  const moreWarnings = createSentenceList('warnings');
  const movedReason = element('div', { class: 'reason-below', hidden: true });
  let width = window.innerWidth;
  window.addEventListener('resize', () => {
    if (width !== window.innerWidth) style.height = style.minHeight = '';
    width = window.innerWidth;
  });

  return {
    belowChart: [movedReason, moreWarnings.element],
    hold(before, { experiment, state }) {
      const isContinued = before?.experiment === experiment && (before.state !== 'running' || style.height !== '');
      const { height } = header.element.getBoundingClientRect();
      // A hidden panel has no height.
      style.minHeight = isContinued && height > 0 ? `${height}px` : '';
      style.height = state === 'running' ? style.minHeight : '';
      classList.toggle('is-held', style.height !== '');
    },
    fit({ state, report }, warnings) {
      const hasChart = Boolean(report?.charts.length);
      header.warnings.show(hasChart ? warnings.slice(0, 1) : warnings);
      moreWarnings.show(hasChart ? warnings.slice(1) : []);
      movedReason.inert = state === 'running';
      if (movedReason.inert) return;
      const nWords = header.countWords() + countWords(reason.text.textContent) + CHART_WORDS;
      movedReason.hidden = !hasChart || !reason.isResult() || nWords <= MAX_WORDS;
      (movedReason.hidden ? reason.element : movedReason).prepend(reason.text);
    },
  };
}
