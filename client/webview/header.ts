/** The header of the panel: title, answer, status, warnings, and buttons to run, cancel and save. */

import type { ExperimentReport } from '../../runtime/api/report.ts';
import { OFFERED_REPEAT } from '../../runtime/api/write-request.ts';
import { countWords } from '../../runtime/base/text/count-words.ts';
import type { Headline } from '../../runtime/report/notes/headline.ts';
import { percentDone } from '../../runtime/report/unfinished/percent-done.ts';
import type { FromPanel, ResultsView } from '../messages.ts';
import type { TuneButton } from './answer/tune-button.ts';
import { element, withBoldNames } from './element.ts';
import { offersRepeat } from './offers-repeat.ts';
import { createSentenceList, type SentenceList } from './sentence-list.ts';
import { statusSentence } from './status-sentence.ts';

export interface Header {
  readonly element: HTMLElement;
  readonly answer: HTMLElement;
  readonly warnings: SentenceList;
  /** Without the reason, the warnings, and the tag that an edit adds. */
  countWords(): number;
  show(view: ResultsView, headline: Headline | null): void;
}

interface AroundAnswer {
  readonly failedClaim: HTMLElement;
  readonly reason: HTMLElement;
  readonly tune: Pick<TuneButton, 'element' | 'refusal'>;
}

export function createHeader(
  post: (message: FromPanel) => void,
  { failedClaim, reason, tune }: AroundAnswer,
  isLive: boolean,
  onLive: (isOn: boolean) => void,
): Header {
  const liveSwitch = element('input', { type: 'checkbox', role: 'switch', checked: isLive });
  const live = element('label', { class: 'live' }, liveSwitch, 'Live');
  live.title = 'Run again whenever an edit leaves the experiment valid, if it takes only a few seconds';
  liveSwitch.addEventListener('change', () => onLive(liveSwitch.checked));
  const title = element('h1');
  const experiment = element('code');
  const name = element('span', {}, experiment, ' in ');
  const file = element('span');
  const button = element('button', { type: 'button', class: 'action primary' });
  const save = element('button', { type: 'button', class: 'action' }, 'Save');
  const badge = element('span', { class: 'badge' });
  const earlier = element('span', { class: 'tag' }, 'from an earlier session');
  const changed = element('button', { type: 'button', class: 'tag old' });
  const failed = element('button', { type: 'button', class: 'tag failed' });
  const repeat = element('button', { type: 'button', class: 'tag repeat' }, `run ${OFFERED_REPEAT} seeds`);
  const sentence = element('span', { class: 'sentence' });
  const answer = element('p', { class: 'lead' });
  const warnings = createSentenceList('warnings');
  const bar = element('div', { class: 'bar' });
  const progress = element('div', { class: 'progress', role: 'progressbar', 'aria-label': 'Finished points' }, bar);
  // Screen readers announce only changes of state, because points arrive all the time.
  const announcement = element('div', { class: 'visually-hidden', role: 'status' });
  let state: ResultsView['state'] | undefined;
  save.title = 'Save the results as HTML, CSV, Parquet, Vega-Lite or another format';
  save.addEventListener('click', () => post({ type: 'saveData' }));
  changed.addEventListener('click', () => post({ type: 'compareFile' }));
  failed.title = 'Show the measured value and where it was measured';
  failed.addEventListener('click', showFailedClaim);
  repeat.title = `These results rest on one random seed. Write "repeat ${OFFERED_REPEAT}" into the file, and run it`;
  repeat.addEventListener('click', () => {
    // This button disappears during the run.
    button.focus();
    post({ type: 'writeRepeat' });
  });
  button.addEventListener('click', () => post({ type: state === 'running' ? 'cancel' : 'run' }));

  return {
    element: element(
      'header',
      {},
      element('div', { class: 'titles' }, title, element('p', { class: 'subtitle' }, name, file)),
      element('div', { class: 'actions' }, live, save, button),
      failedClaim,
      answer,
      reason,
      element('div', { class: 'status' }, badge, earlier, changed, failed, repeat, tune.element, sentence),
      tune.refusal,
      warnings.element,
      progress,
      announcement,
    ),
    answer,
    warnings,
    countWords: () =>
      [
        title,
        name,
        file,
        live,
        save,
        button,
        failedClaim,
        answer,
        badge,
        earlier,
        failed,
        repeat,
        tune.element,
        sentence,
      ]
        .filter(({ hidden }) => !hidden)
        .reduce((sum, part) => sum + countWords(part.textContent), 0),
    show(view, headline) {
      const { done, total } = progressOf(view.report);
      // A rerun has no report at first.
      if (view.report || experiment.textContent !== view.experiment)
        title.textContent = view.report?.title || view.experiment;
      title.title = title.textContent;
      experiment.textContent = view.experiment;
      name.hidden = title.textContent === view.experiment;
      file.textContent = view.file;
      if (state !== view.state) button.textContent = view.state === 'running' ? 'Cancel' : 'Run again';
      button.hidden = view.isComparison === true;
      badge.textContent = view.state;
      badge.dataset.state = view.state;
      answer.replaceChildren(...withBoldNames(headline?.answer ?? ''));
      answer.hidden = !headline?.answer;
      answer.classList.toggle('is-warning', view.report?.answer?.isWarning === true);
      earlier.hidden = !view.earlier;
      earlier.textContent = view.from ?? 'from an earlier session';
      changed.hidden = !view.changed;
      document.body.classList.toggle('is-old', view.changed === true);
      changed.textContent = `out of date: ${whatHasChanged(view)} changed since the run`;
      changed.title = `Show the difference: ${whatHasChanged(view)} changed since the run`;
      const nFailed = view.report?.expectations.filter(({ passed }) => passed === false).length ?? 0;
      failed.hidden = nFailed < 2;
      failed.textContent = `show ${nFailed} failed claims`;
      repeat.hidden = !offersRepeat(view);
      save.hidden = !view.report || (view.report.rows.length === 0 && !view.report.unfinished);
      live.hidden = view.from !== undefined;
      sentence.textContent = statusSentence(view);
      sentence.title = sentence.textContent;
      progress.setAttribute('aria-valuemax', String(total));
      progress.setAttribute('aria-valuenow', String(done));
      progress.dataset.state = view.state;
      bar.style.transform = `scaleX(${percentDone(view.report) / 100})`;
      if (state !== view.state) announcement.textContent = `${view.state}: ${sentence.textContent}`;
      state = view.state;
    },
  };
}

function whatHasChanged({ changedFiles: [first = 'the file', ...others] = [] }: ResultsView): string {
  if (others.length === 0) return `${first} has`;
  return `${first} and ${others.length === 1 ? others[0] : `${others.length} other files`} have`;
}

/** In a narrow panel, the claims are far below. */
function showFailedClaim(): void {
  const claim = document.querySelector<HTMLElement>('.claim[data-verdict="failed"]');
  claim?.scrollIntoView({ block: 'center' });
  claim?.querySelector<HTMLElement>('.link')?.focus({ preventScroll: true });
}

function progressOf(report: ExperimentReport | null): ExperimentReport['progress'] {
  return report?.progress ?? { done: 0, total: 0 };
}
