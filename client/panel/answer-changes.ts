/** Checks, shows and applies the listed changes of a training, for the extension and the playground. */
import {
  type ChangeOffer,
  type ChangePlace,
  type ChangeQuestion,
  LOCATE_REQUEST,
  OFFER_REQUEST,
} from '../../runtime/api/change-request.ts';
import type { OffsetEdit } from '../../runtime/api/write-request.ts';
import type { ChangesMessage } from '../messages.ts';

export interface ChangeEditor extends Pick<ChangeQuestion, 'uri' | 'experiment'> {
  /** Whether the shown results have all points of the current text. */
  readonly isCurrent: boolean;
  text(): string;
  /** Sends a request to the language server. */
  ask<Answer>(request: `syncline/${string}`, question: ChangeQuestion): Promise<Answer>;
  /** `null` if the text has no place for the change. */
  reveal(place: ChangePlace | null): unknown;
  /** As one step of the undo history. Returns whether the text has changed. */
  edit(edits: readonly OffsetEdit[]): boolean | Promise<boolean>;
  run(): void;
}

export async function answerChanges(message: ChangesMessage, editor: ChangeEditor): Promise<readonly ChangeOffer[]> {
  const { type, nth, action, seenNote, ...point } = message;
  const question = { ...point, uri: editor.uri, experiment: editor.experiment, text: editor.text() };
  if (action === 'reveal') {
    const [place] = await editor.ask<readonly (ChangePlace | null)[]>(LOCATE_REQUEST, question);
    await editor.reveal(place);
    return [];
  }
  const offers = (await editor.ask<readonly ChangeOffer[]>(OFFER_REQUEST, question)).map(
    (offer): ChangeOffer =>
      offer.action === 'open' && !editor.isCurrent ? { action: 'run', note: offer.note } : offer,
  );
  const [offer] = offers;
  if (action === 'check' || offer.note !== seenNote) return offers;
  if (editor.text() !== question.text) return answerChanges(message, editor);
  if (offer.action === 'apply' && !(await editor.edit(offer.edits)))
    return refuseChanges(message, 'The file cannot be edited.');
  if (offer.action === 'apply' || offer.action === 'run') editor.run();
  return offers;
}

export const refuseChanges = ({ changes }: ChangesMessage, note: string): readonly ChangeOffer[] =>
  changes.map(() => ({ action: 'none', note }));
