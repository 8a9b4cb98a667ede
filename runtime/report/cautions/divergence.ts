/** Counts the runs that have diverged: `2 of 6 runs diverged, at step 31: rate = 10 and rate = 30.` */
import { answerNote, warningNote } from '../../base/notes/note.ts';
import { extent } from '../../base/numbers/extent.ts';
import { withCommas } from '../../base/units/format.ts';
import { quoted } from '../answers/words.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import { defineCaution } from './caution.ts';

const MAX_NAMED = 2;

export const divergence = defineCaution({
  find({ points }) {
    const diverged = points.filter(({ runs }) => runs.some(({ metrics }) => metrics.diverged));
    const runs = points.flatMap((point) => point.runs);
    const steps = runs.flatMap(({ metrics }) => (metrics.diverged ? [metrics.steps ?? 0] : []));
    return steps.length > 0 ? { diverged, steps, nRuns: runs.length } : undefined;
  },
  word({ diverged, steps, nRuns }, { study: { results } }) {
    const [first, last] = extent(steps).map(withCommas);
    const when = first === last ? `at step ${first}` : `at steps ${first} to ${last}`;
    const head = nRuns === 1 ? `The run diverged ${when}` : `${steps.length} of ${nRuns} runs diverged, ${when}`;
    const isNamed = results.grid.nPoints > 1 && diverged.length <= MAX_NAMED;
    const names = isNamed ? `: ${namesOfPoints(diverged, results).map(quoted).join(' and ')}` : '';
    // The divergence of the only run is its result.
    const createNote = nRuns === 1 ? answerNote : warningNote;
    return createNote('training/diverged', `${head}${names}.`, { nDiverged: steps.length, nRuns });
  },
  place: () => 'beside',
  isSevere: (_, __, verdict) => !verdict.scoreboard || verdict.standings !== undefined,
});
