/** The sentences of an answer that say what hash collisions and other jobs cost, and why a slow cable may cost nothing. */

import { median } from 'simple-statistics';
import { SLOWDOWN_METRIC } from '../../api/metrics.ts';
import type { Note } from '../../api/note.ts';
import type { Answer } from '../../api/report.ts';
import type { SummaryRecord } from '../../api/run.ts';
import { withSentences } from '../../base/notes/answer.ts';
import { answerNote, descriptionNote, notesOf, warningNote } from '../../base/notes/note.ts';
import { extent } from '../../base/numbers/extent.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import { type FinishedPoint, meanOf, ranked } from '../results/finished-points.ts';
import type { Results } from '../results/results.ts';
import { quoted } from './words.ts';

/** Smaller factors are within the tolerance of the simulation. */
const NOTICEABLE = 1.01;
const WORDS = ['two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export function withFabric(
  answer: Answer | undefined,
  results: Results,
  points: readonly FinishedPoint[],
): Answer | undefined {
  return withSentences(answer, [avoidedCableIn(points), collisionsIn(results, points), neighborsIn(results, points)]);
}

/** Equal times over the speed of a cable would suggest that its speed does not matter. */
function avoidedCableIn(points: readonly FinishedPoint[]): Note | undefined {
  const avoiding = points.filter(({ runs }) => notesOf(runs[0]).some(({ code }) => code === 'routes/avoided-cable'));
  if (avoiding.length < 2) return undefined;
  const [shortest, longest] = extent(avoiding.flatMap((point) => meanOf(point, 'time') ?? []));
  if (longest > NOTICEABLE * shortest) return undefined;
  const text = `The algorithm avoids the slowest cable at ${avoiding.length} of ${points.length} points.`;
  return answerNote('fabric/avoided-cable', text, { count: avoiding.length, continuesAnswer: true });
}

const factor = (value: number): string => (value < 1.5 ? value.toFixed(2) : value.toFixed(2).replace(/0$/, ''));
const costOf = ({ collisions }: SummaryRecord): number => collisions?.cost ?? 0;

/** ` with …` and the label of a point, if there are several. */
export function withPoint(point: FinishedPoint, results: Results, points: readonly FinishedPoint[]): string {
  return points.length > 1
    ? ` with ${quoted(namesOfPoints(points, results)[points.findIndex((one) => one.point === point.point)])}`
    : '';
}

/** Of the point where they cost most. The shared link is from the middle run, or from the slower of the two middle runs. */
function collisionsIn(results: Results, points: readonly FinishedPoint[]): Note | undefined {
  const byCost = ({ runs }: FinishedPoint) =>
    runs.toSorted((a, b) => Number(a.metrics.time) - Number(b.metrics.time) || a.repeat - b.repeat);
  const medianOf = ({ runs }: FinishedPoint): number => median(runs.map(costOf));
  const worstOf = (point: FinishedPoint): number => costOf(byCost(point).at(-1)!);
  const highest = (costAt: (point: FinishedPoint) => number) =>
    ranked(points, (one) => (one.runs[0].collisions ? costAt(one) : undefined), 'higher')[0];
  const typical = highest(medianOf);
  const point = typical && typical.value < NOTICEABLE ? highest(worstOf) : typical;
  if (!point) return undefined;
  const { collisions, repeat } = byCost(point)[point.runs.length >> 1];
  if (!collisions) return undefined;
  const cost = collisions.cost === undefined ? undefined : medianOf(point);
  const { nFlows, nPerStep, from, to } = collisions;
  const [at, nSeeds, worst] = [withPoint(point, results, points), point.runs.length, worstOf(point)];
  if (cost !== undefined && worst < NOTICEABLE) {
    return nSeeds > 1
      ? descriptionNote('fabric/no-collisions', `Hash collisions cost nothing in ${nSeeds} seeds.`, { nSeeds })
      : warningNote(
          'fabric/no-collisions',
          'Hash collisions cost nothing with this seed; add `repeat 20` to try other hashes.',
          { nSeeds },
        );
  }
  if (cost !== undefined && cost < NOTICEABLE)
    return warningNote(
      'fabric/collisions',
      `Collisions cost nothing in most seeds, but up to a factor of ${factor(worst)}${at}.`,
      { cost, worst },
    );
  const seed = nSeeds > 1 ? `at seed ${results.seed + repeat}, ` : '';
  const where = `${seed}${WORDS[nFlows - 2] ?? nFlows} flows share ${from} → ${to}${whenShared(nFlows, nPerStep)}`;
  if (cost === undefined)
    return nFlows > 1
      ? warningNote('fabric/shared-link', `On the busiest link${at}, ${where}.`, { nFlows })
      : undefined;
  const tail = nSeeds > 1 ? ` (median of ${nSeeds} seeds, worst ${factor(worst)})` : ' (one seed)';
  return warningNote(
    'fabric/collisions',
    `Collisions cost a factor of ${factor(cost)}${at}${tail}${nFlows > 1 ? `; ${where}` : ''}.`,
    { cost, worst },
  );
}

function whenShared(nFlows: number, nPerStep: number | undefined): string {
  if (nPerStep === undefined) return '';
  if (nPerStep === nFlows) return ' in the same step';
  return nPerStep === 1 ? ', each in another step' : `, at most ${WORDS[nPerStep - 2] ?? nPerStep} in the same step`;
}

function neighborsIn(results: Results, points: readonly FinishedPoint[]): Note | undefined {
  const [point] = ranked(points, (one) => meanOf(one, SLOWDOWN_METRIC.name), 'higher');
  if (!point) return undefined;
  const slowdowns = point.runs.map(({ metrics }) => metrics[SLOWDOWN_METRIC.name] ?? 1);
  const worst = slowdowns.reduce((a, b) => Math.max(a, b));
  if (worst < NOTICEABLE) return descriptionNote('fabric/no-slowdown', 'Other jobs do not slow it down.');
  const differ = factor(worst) !== factor(point.value);
  const tail = differ ? ` (mean of ${slowdowns.length} seeds, worst ${factor(worst)})` : '';
  return warningNote(
    'fabric/slowdown',
    `Other jobs slow it down by a factor of ${factor(point.value)}${withPoint(point, results, points)}${tail}.`,
    { slowdown: point.value, worst },
  );
}
