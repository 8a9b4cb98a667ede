/** The link and the *Apply* button of each listed change of a training. */

import type { ChangeOffer } from '../../../runtime/api/change-request.ts';
import type { TrainingChange, TrainingExplanation } from '../../../runtime/api/training-explanation.ts';
import type { TrainingBar } from '../../../runtime/report/explanation/training/training-bars.ts';
import { capitalized } from '../../../runtime/report/explanation/words.ts';
import type { ChangesMessage, ToPanel } from '../../messages.ts';
import { element, withBoldNames } from '../element.ts';
import { keepUnits } from '../keep-units.ts';
import type { Row } from '../table/row-of-point.ts';
import type { CollectiveHost } from './collective-view.ts';
import type { BarControls } from './explanation-parts.ts';

const BUTTON_LABELS = { apply: 'Apply', open: 'Open', run: 'Run', none: 'Apply' } as const;

export interface ChangeControls {
  /** Creates the controls for the bars of one explanation. */
  of(axes: Row, explanation: TrainingExplanation): BarControls<TrainingBar>;
  /** Enables the buttons of this point whose change can be written into the file. */
  check(axes: Row): void;
  clear(): void;
}

interface ChangeRow {
  readonly change: TrainingChange;
  show(offer: ChangeOffer): void;
}

export function createChangeControls(
  cards: HTMLElement,
  { post, onOpen }: Pick<CollectiveHost, 'post' | 'onOpen'>,
): ChangeControls {
  const waiting = new Map<number, readonly ChangeRow[]>();
  let nth = 0;
  const checks = new Map<Row, () => void>();
  let isStale = false;

  window.addEventListener('message', ({ data }: MessageEvent<ToPanel>) => {
    if (data?.type !== 'offers') return;
    for (const [index, offer] of data.offers.entries()) waiting.get(data.nth)?.[index].show(offer);
    waiting.delete(data.nth);
  });
  // The file can be edited while the user is elsewhere.
  const leave = (): void => {
    isStale = true;
  };
  const refresh = (): void => {
    if (isStale) for (const check of checks.values()) check();
    isStale = false;
  };
  window.addEventListener('blur', leave);
  cards.addEventListener('pointerleave', () => document.hasFocus() || leave());
  for (const type of ['pointerenter', 'focusin']) cards.addEventListener(type, refresh);

  function of(axes: Row, { trainingId, ownSeeds }: TrainingExplanation): BarControls<TrainingBar> {
    const rows: ChangeRow[] = [];
    function ask(asked: readonly ChangeRow[], request: Pick<ChangesMessage, 'action' | 'seenNote'>): void {
      const changes = asked.map(({ change: { edits, source, removesTask } }) => ({
        edits,
        ...(removesTask && { removesTask }),
        ...(source && { source }),
      }));
      if (changes.length === 0) return;
      waiting.set(++nth, asked);
      post({ type: 'changes', nth, ...request, axes, trainingId, ownSeeds, changes });
    }
    checks.set(axes, () => ask(rows, { action: 'check' }));

    return ({ change, ownSeedsText }, label) => {
      if (!change) return undefined;
      const name = element('button', { type: 'button', class: 'link', title: 'Go to this setting' }, label);
      const button = element('button', { type: 'button', class: 'action' }, BUTTON_LABELS.apply);
      const note = element('span', { role: 'status' });
      let shown: ChangeOffer | undefined;
      const row: ChangeRow = {
        change,
        show(offer) {
          shown = offer;
          button.disabled = false;
          button.hidden = offer.action === 'none';
          button.textContent = BUTTON_LABELS[offer.action];
          button.ariaLabel = `${button.textContent} ${label}`;
          button.title = offer.action === 'apply' ? `Write this, and run again:\n${offer.preview}` : '';
          note.replaceChildren(...withBoldNames(offer.note));
        },
      };
      rows.push(row);
      button.hidden = change.removesTask === true;
      button.disabled = true;
      name.addEventListener('click', () => ask([row], { action: 'reveal' }));
      button.addEventListener('click', () => {
        if (shown?.action === 'open') return onOpen({ ...axes, ...shown.axes });
        button.disabled = true;
        ask([row], { action: 'apply', seenNote: shown?.note });
      });
      const ownResult = element(
        'span',
        { class: 'detail' },
        ownSeedsText ? `${keepUnits(capitalized(ownSeedsText))}. ` : '',
      );
      return { name, footer: element('div', { class: 'change-offer' }, button, element('span', {}, ownResult, note)) };
    };
  }

  return { of, check: (axes) => checks.get(axes)?.(), clear: () => checks.clear() };
}
