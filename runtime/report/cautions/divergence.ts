/** Counts the runs that have diverged: `2 of 6 runs diverged, at step 31: rate = 10 and rate = 30.` */

import { extent } from '../../base/numbers/extent.ts';
import { withCommas } from '../../base/units/format.ts';
import type { Reported } from '../answers/selection.ts';
import { quoted } from '../answers/words.ts';
import { type Draft, draftOf } from '../comparison/sentences/draft.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import type { FinishedPoint } from '../results/finished-points.ts';
import type { Caution } from './caution.ts';

const MAX_NAMED = 2;

export const divergence = {
  find({ points }: Reported) {
    const diverged = points.filter(({ runs }) => runs.some(({ metrics }) => metrics.diverged));
    const runs = points.flatMap((point) => point.runs);
    const steps = runs.flatMap(({ metrics }) => (metrics.diverged ? [metrics.steps ?? 0] : []));
    return steps.length > 0 ? { diverged, steps, nRuns: runs.length } : undefined;
  },
  word({ diverged, steps, nRuns }, { study: { results }, points, tried }): Draft {
    const [first, last] = extent(steps).map(withCommas);
    const when = first === last ? `at step ${first}` : `at steps ${first} to ${last}`;
    const runs = points.length < tried.length ? 'reported runs' : 'runs';
    const head = nRuns === 1 ? `The run diverged ${when}` : `${steps.length} of ${nRuns} ${runs} diverged, ${when}`;
    const isNamed = results.grid.nPoints > 1 && diverged.length <= MAX_NAMED;
    const names = isNamed ? `: ${namesOfPoints(diverged, results).map(quoted).join(' and ')}` : '';
    const draft = draftOf('training/diverged', `${head}${names}`, { nDiverged: steps.length, nRuns });
    // The divergence of the only run is its result.
    return { ...draft, role: nRuns === 1 ? 'answer' : 'warning' };
  },
  place: () => 'beside',
  isSevere: () => true,
} satisfies Caution<{ diverged: readonly FinishedPoint[]; steps: readonly number[]; nRuns: number }>;
