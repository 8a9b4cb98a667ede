/** The requests that find the changes of a training's explanation in a text, and write them into it. */

import type { SourceLine } from './explanation.ts';
import type { Place } from './plan.ts';
import type { PointQuestion } from './point-details.ts';
import type { TrainingChange, TrainingExplanation } from './training-explanation.ts';
import type { OffsetEdit, WriteQuestion } from './write-request.ts';

/** The answer has a `ChangeOffer` per change. */
export const OFFER_REQUEST = 'syncline/offerChanges';
/** The answer has a `ChangePlace` per change, or `null` if the text has none. */
export const LOCATE_REQUEST = 'syncline/locateChanges';

export interface ChangesOfPoint extends Pick<TrainingExplanation, 'trainingId' | 'ownSeeds'> {
  readonly axes: PointQuestion['axes'];
  readonly changes: readonly Pick<TrainingChange, 'edits' | 'source' | 'removesTask'>[];
}

/** The text may have been edited since the run. */
export interface ChangeQuestion extends ChangesOfPoint, Omit<WriteQuestion, 'written'> {}

export type PlaceQuestion = Omit<ChangeQuestion, 'ownSeeds'>;

export interface ChangePlace extends Pick<SourceLine, 'file'> {
  readonly place: Place;
}

/** Texts are sentences for the user. */
export type ChangeOffer =
  /** `note` says what else changes, and may be empty. `preview` has the edited lines. */
  | { readonly action: 'apply'; readonly edits: readonly OffsetEdit[]; readonly note: string; readonly preview: string }
  /** The text already has the changed training, as the point with these axis values. */
  | { readonly action: 'open'; readonly axes: PointQuestion['axes']; readonly note: string }
  /** The same, if the shown results may lack that point. */
  | { readonly action: 'run'; readonly note: string }
  /** `note` is the reason. */
  | { readonly action: 'none'; readonly note: string };
