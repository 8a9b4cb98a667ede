/** Precedes a ranking of samplers, unless a part of them passes the test of their spread. */
import { answerNote } from '../../base/notes/note.ts';
import { ESTIMATES, failsSpreadTest } from '../answers/sampler-answer.ts';
import { defineCaution } from './caution.ts';

export const failedSpread = defineCaution({
  find({ study, points }, { sentences }) {
    // A single run has its own note, and a sentence with estimates has its own warning.
    const isTold = study.results.grid.nPoints === 1 || sentences.some((one) => one && one.code === ESTIMATES);
    return !isTold && points.every(failsSpreadTest) ? { nPoints: points.length } : undefined;
  },
  word({ nPoints }) {
    const subject = nPoints > 1 ? 'All samplers fail' : 'The particles fail';
    return answerNote('sampling/failed-spread', `${subject} the spread test, so their estimates are unreliable.`);
  },
  place: () => 'beside',
  isSevere: () => true,
});
