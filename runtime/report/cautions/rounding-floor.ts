/** Warns if the two best trainings have both converged as far as floating point allows, so that rounding orders them. */

import type { SummaryRecord } from '../../api/run.ts';
import { warningNote } from '../../base/notes/note.ts';
import { comparedPoints } from '../answers/contests.ts';
import { quoted } from '../answers/words.ts';
import { areEqual } from '../comparison/verdict.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import { meanOf, ranked } from '../results/finished-points.ts';
import { curveOf, samplesIn } from '../statistics/curves.ts';
import { defineCaution } from './caution.ts';

/** A loss near its minimum is a square, so errors of 1e-16 in the weights leave less than this fraction of its start. */
const FLOOR = 1e-26;
/** At a steady rate, a loss that has come so far falls by a factor of 400 in its last tenth. A stalled one does not. */
const LAST_SHARE = 0.1;
const MAX_LAST_FALL = 10;

/** A tiny loss alone is no evidence: towards a minimum at 0, it keeps falling with all its digits. */
function hasStalled(run: SummaryRecord): boolean {
  const curve = curveOf(run);
  const losses = curve && samplesIn(curve, 'loss');
  if (!losses) return false;
  const { loss, steps } = run.metrics;
  const earlier = losses[curve.steps.findLastIndex((step) => step <= (1 - LAST_SHARE) * Number(steps))];
  const isTiny = typeof loss === 'number' && Math.abs(loss) < FLOOR * Number(losses[0]);
  return isTiny && (loss === 0 || Math.abs(Number(earlier)) <= MAX_LAST_FALL * Math.abs(loss));
}

export const roundingFloor = defineCaution({
  find: (reported, verdict) =>
    comparedPoints(reported, verdict, (label) => label === 'loss')
      .map((ranking) => ranked(ranking, (point) => meanOf(point, 'loss')).slice(0, 2))
      .find(
        ([first, second]) =>
          second && [first, second].every(({ runs }) => hasStalled(runs[0])) && !areEqual(first.value, second.value),
      ),
  word(points, { study }) {
    const [first, second] = namesOfPoints(points, study.results).map(quoted);
    const text = `${first} and ${second} have both converged, so their last losses are rounding errors. Compare the steps to a loss with \`until\`, or train for fewer steps.`;
    return warningNote('training/rounding-floor', text);
  },
  place: () => 'beside',
});
