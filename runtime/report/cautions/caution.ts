/** What an answer says about its reported points beside the verdict. The README of `runtime/report` has the recipe. */

import type { Note } from '../../api/note.ts';
import type { Reported, Verdict } from '../answers/selection.ts';
import { quoted } from '../answers/words.ts';
import type { Sentence } from '../comparison/sentences/draft.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import type { FinishedPoint } from '../results/finished-points.ts';

/**
 * An answer has its `first` sentences, the verdict with its `continuation`, and its `last` sentences. Cautions `beside`
 * the verdict precede it, unless it `isFirst`. `notes` follow the notes of the runs.
 */
export type Place = 'first' | 'beside' | 'continuation' | 'last' | 'notes';

export interface Caution<Facts = unknown> {
  /** `undefined` if the caution does not apply. */
  find(reported: Reported, verdict: Verdict): Facts | undefined;
  word(facts: Facts, reported: Reported): Sentence | readonly Sentence[];
  /** The default is `last`. */
  place?(facts: Facts): Place;
  /** Whether the whole answer is shown as a warning. */
  isSevere?(facts: Facts): boolean;
  /** Whether its sentence makes a note of the runs redundant. */
  replaces?(facts: Facts, note: Note): boolean;
}

export interface Found {
  readonly caution: Caution;
  readonly facts: unknown;
}

/** Infers the type of the facts from `find`. */
export const defineCaution = <Facts>(caution: Caution<Facts>): Caution<Facts> => caution;

/** ` with …` and the name of a point, if several are reported. */
export const withPoint = (point: FinishedPoint, { study, points }: Reported): string =>
  points.length > 1 ? ` with ${quoted(namesOfPoints([point], study.results)[0])}` : '';

export const pointData = (point: FinishedPoint, { study: { results } }: Reported): Note['data'] =>
  results.grid.nPoints > 1 ? { point: namesOfPoints([point], results)[0] } : {};
