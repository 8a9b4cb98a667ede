/** The button **Tune each method**, and the reason if it cannot work. */
import { TUNE_TITLE } from '../../../runtime/api/tuning-request.ts';
import type { FromPanel, ResultsView, ToPanel } from '../../messages.ts';
import { element, prose } from '../element.ts';

export interface TuneButton {
  readonly element: HTMLElement;
  readonly refusal: HTMLElement;
  show(view: ResultsView): void;
  receive(message: Extract<ToPanel, { type: 'tuning' }>): void;
}

export function createTuneButton(post: (message: FromPanel) => void): TuneButton {
  const button = element('button', { type: 'button', class: 'action tune', hidden: true }, TUNE_TITLE);
  const refusal = element('p', { class: 'refusal', role: 'alert', hidden: true });
  const check = (): void => post({ type: 'tune', action: 'check' });
  let checkedRun: string | undefined;
  let isApplying = false;
  // The text may have changed since the last check.
  button.addEventListener('pointerenter', check);
  button.addEventListener('click', () => {
    if (!isApplying) post({ type: 'tune', action: 'apply' });
    isApplying = true;
  });

  function describe(note: string, canTune: boolean): void {
    button.title = note.replaceAll('`', '');
    button.classList.toggle('is-unavailable', !canTune);
  }

  return {
    element: button,
    refusal,
    show({ report, state, run = '', from, isComparison, earlier }) {
      const rates = state === 'done' && from === undefined && !isComparison ? report?.fixedRates : undefined;
      button.hidden = !rates;
      if (rates && run === checkedRun) return;
      checkedRun = rates && run;
      refusal.hidden = true;
      if (rates) describe(rates.canTune ? '' : rates.advice, rates.canTune);
      if (rates?.canTune && !earlier) check();
    },
    receive({ action, offer: { note, experiment } }) {
      describe(note, experiment !== undefined);
      if (action === 'check') return;
      isApplying = false;
      refusal.hidden = experiment !== undefined;
      refusal.replaceChildren(...prose(note));
    },
  };
}
