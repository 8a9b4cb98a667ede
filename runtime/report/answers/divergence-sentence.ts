/** The loss of an energy-based model includes an unknown entropy, so its answer also gives the divergence and its baseline. */
import type { Note } from '../../api/note.ts';
import { answerNote } from '../../base/notes/note.ts';
import { andList } from '../../base/text/and-list.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import { type FinishedPoint, meanOf, ranked } from '../results/finished-points.ts';
import type { Results } from '../results/results.ts';
import { quoted, rounded } from './words.ts';

const MAX_POINTS = 4;

/** `undefined` unless there are few points, with one baseline. `isRanked`: whether the verdict has given the divergences. */
export function divergenceSentence(
  results: Results,
  points: readonly FinishedPoint[],
  isRanked: boolean,
): Note | undefined {
  if (points.length > MAX_POINTS) return undefined;
  const valued = ranked(points, (point) => meanOf(point, 'divergence'));
  const baselines = valued.flatMap((point) => meanOf(point, 'normalDivergence') ?? []).map((value) => rounded(value));
  if (baselines.length < valued.length || new Set(baselines).size !== 1) return undefined;
  const names = namesOfPoints(valued, results);
  const values = valued.map(({ value }, i) => `${rounded(value)}${names[i] && ` with ${quoted(names[i])}`}`);
  const text = isRanked
    ? `A fitted normal density has a divergence of ${baselines[0]}.`
    : `The divergence from the target is ${andList(values)}; a fitted normal density has ${baselines[0]}.`;
  return answerNote('training/divergence-from-target', text, { continuesAnswer: true });
}
