/** The question of a sweep in a few words, before its run. */

import { andList } from '../../base/text/and-list.ts';
import type { Question } from './question.ts';

/** Empty if nothing is ranked. */
export function questionText(question: Question | undefined): string {
  if (!question?.candidates.length) return '';
  const { criterion, progress, candidates, conditions, tuned } = question;
  const { form, quantity, better } = criterion;
  const cost = form === 'target' ? ' to the target' : form === 'final' && progress ? ` over ${progress.label}` : '';
  return [
    `ranks ${andList(candidates)} by ${better === 'lower' ? 'lowest' : 'highest'} ${quantity.label}${cost}`,
    ...(conditions.length > 0 ? [`for each ${andList(conditions)}`] : []),
    ...(tuned.length > 0 ? [`at the best ${andList(tuned)}`] : []),
  ].join(', ');
}
