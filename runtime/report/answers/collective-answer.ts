/** The answer of a collective or of a step of a workload, for experiments whose chart has no sentence. */

import type { Note } from '../../api/note.ts';
import { answerNote } from '../../base/notes/note.ts';
import { type FinishedPoint, labelsOf, meanOf, ranked } from '../finished-points.ts';
import type { Results } from '../results.ts';
import { quoted, rounded } from './words.ts';

/** What an answer says of the time of an operation. */
export interface Timed {
  readonly metric: string;
  /** The subject and verb of the sentence. */
  readonly takes: string;
  /** What follows the time of a single point. */
  details(point: FinishedPoint): string;
}

export const COLLECTIVE: Timed = {
  metric: 'time',
  takes: 'It takes',
  details(point) {
    const [bandwidth, bound] = [meanOf(point, 'busBandwidth'), meanOf(point, 'timeLowerBound')];
    const rate = bandwidth ? `, at a bus bandwidth of ${rounded(bandwidth, 'B/s')}` : '';
    return `${rate}${bound ? `; the lower bound is ${rounded(bound, 's')}` : ''}`;
  },
};

export const STEP: Timed = {
  metric: 'stepTime',
  takes: 'A step takes',
  details: (point) => `, of which ${rounded(meanOf(point, 'exposedTime') ?? 0, 's')} is exposed communication`,
};

export function timeAnswer(
  { metric, takes, details }: Timed,
  results: Results,
  points: readonly FinishedPoint[],
): Note | undefined {
  const times = ranked(points, (point) => meanOf(point, metric));
  if (times.length === 0) return undefined;
  const [first, last] = [times[0], times[times.length - 1]];
  const [shortest, longest] = [first, last].map(({ value }) => rounded(value, 's'));
  const data = { shortest: first.value, longest: last.value };
  if (shortest !== longest) {
    const [fast, slow] = labelsOf([first, last], results).map(quoted);
    return answerNote('time/result', `${takes} from ${shortest} with ${fast} to ${longest} with ${slow}.`, data);
  }
  if (times.length > 1) return answerNote('time/result', `${takes} ${shortest} at all ${times.length} points.`, data);
  return answerNote('time/result', `${takes} ${shortest}${details(first)}.`, data);
}
