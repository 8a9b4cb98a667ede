/** Precedes a ranking of samplers, unless a part of them passes the test of their spread. */
import { answerNote } from '../../base/notes/note.ts';
import { failsSpreadTest } from '../answers/sampler-answer.ts';
import { defineCaution } from './caution.ts';

export const failedSpread = defineCaution({
  find: ({ points }) => (points.every(failsSpreadTest) ? points : undefined),
  word: () =>
    answerNote('sampling/failed-spread', 'All samplers fail the spread test, so their estimates are unreliable.'),
  place: () => 'beside',
  isSevere: () => true,
});
