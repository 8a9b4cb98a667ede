/** Checks and applies **Tune each method**, for the extension and the playground. */
import { TUNING_REQUEST, type TuningOffer, type TuningQuestion } from '../../runtime/api/tuning-request.ts';
import type { TuneMessage } from '../messages.ts';
import type { ChangeEditor } from './answer-changes.ts';

export interface TuningEditor extends Pick<ChangeEditor, 'uri' | 'experiment' | 'text' | 'edit'> {
  ask(request: typeof TUNING_REQUEST, question: TuningQuestion): Promise<TuningOffer>;
  run(experiment: string): void;
}

export async function answerTuning(action: TuneMessage['action'], editor: TuningEditor): Promise<TuningOffer> {
  const text = editor.text();
  const offer = await editor
    .ask(TUNING_REQUEST, { uri: editor.uri, experiment: editor.experiment, text })
    .catch((error: Error) => refuseTuning(`No edit is possible: ${error.message}`));
  if (action === 'check' || !offer.experiment) return offer;
  if (editor.text() !== text) return answerTuning(action, editor);
  if (offer.edits.length > 0 && !(await editor.edit(offer.edits))) return refuseTuning('The file cannot be edited.');
  editor.run(offer.experiment);
  return offer;
}

export const refuseTuning = (note: string): TuningOffer => ({ note, edits: [] });
