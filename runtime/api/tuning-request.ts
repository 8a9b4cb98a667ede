/** The request behind **Tune each method**, which adds an experiment with a grid of learning rates. */
import type { OffsetEdit, WriteQuestion } from './write-request.ts';

/** The answer is a `TuningOffer`. */
export const TUNING_REQUEST = 'syncline/offerTuning';
/** A client command with a file and an experiment, which makes the edit and runs it. */
export const TUNE_COMMAND = '_syncline.tuneMethods';
export const TUNE_TITLE = 'Tune each method';

export type TuningQuestion = Omit<WriteQuestion, 'written'>;

export interface TuningOffer {
  /** Sentences that say what will happen, or why nothing can. */
  readonly note: string;
  /** The experiment to run; absent if the methods cannot be tuned. */
  readonly experiment?: string;
  /** Empty if the text already has that experiment. */
  readonly edits: readonly OffsetEdit[];
}
