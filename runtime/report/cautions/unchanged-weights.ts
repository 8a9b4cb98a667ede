/** Says that a written optimizer has never changed the weights, so that its result only describes the starting point. */
import { notesOf } from '../../base/notes/note.ts';
import { UNCHANGED_WEIGHTS } from '../../base/notes/unchanged-weights.ts';
import { andList } from '../../base/text/and-list.ts';
import { counted, quoted } from '../answers/words.ts';
import { draftOf } from '../comparison/sentences/draft.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import { defineCaution } from './caution.ts';

const MAX_NAMED = 2;

export const unchangedWeights = defineCaution({
  find({ study: { experiment }, points }) {
    const unchanged = points.filter(({ runs }) =>
      runs.every((run) => notesOf(run).some(({ code }) => code === UNCHANGED_WEIGHTS.code)),
    );
    // Claims say what the author expects, as in a test that a method stays at the minimum.
    return unchanged.length > 0 ? { unchanged, isExpected: experiment.claims.length > 0 } : undefined;
  },
  word({ unchanged, isExpected }, { study: { results } }) {
    if (isExpected) return [];
    const where =
      unchanged.length <= MAX_NAMED
        ? `With ${andList(namesOfPoints(unchanged, results).map(quoted))}`
        : `At ${counted(unchanged.length, 'point')}`;
    const text = `${results.grid.nPoints > 1 ? `${where}, the` : 'The'} optimizer never changed the weights`;
    return { ...draftOf(UNCHANGED_WEIGHTS.code, text, { nPoints: unchanged.length }), role: 'warning' };
  },
  place: () => 'beside',
  isSevere: ({ isExpected }) => !isExpected,
  replaces: (_, { code }) => code === UNCHANGED_WEIGHTS.code,
});
