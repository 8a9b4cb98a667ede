/** The answer of a training whose points are test cases, as **Add a Test** writes them. Such points do not compete. */

import type { ClaimResult } from '../../api/report.ts';
import { composeAnswer } from '../../base/notes/answer.ts';
import { answerNote } from '../../base/notes/note.ts';
import type { Study } from '../comparison/study.ts';
import { hasTestCases } from '../question/test-cases.ts';
import type { FinishedPoint } from '../results/finished-points.ts';
import type { Answered } from './completed-report.ts';
import { risenLoss } from './risen-loss.ts';
import { divergence } from './training-answer.ts';
import { counted } from './words.ts';

/** `undefined` for other experiments. */
export function testAnswer(
  study: Study,
  points: readonly FinishedPoint[],
  claims: readonly ClaimResult[],
): Answered | undefined {
  if (!hasTestCases(study)) return undefined;
  const { experiment, results } = study;
  const nCases = results.grid.nPoints;
  const nHeld = claims.filter(({ passed }) => passed).length;
  const verb = claims.length === 1 ? 'holds' : 'hold';
  const text = `${nHeld} of ${counted(claims.length, 'claim')} ${verb} in ${counted(nCases, 'test case')}.`;
  const diverged = divergence({ points, results });
  const risen = risenLoss({ experiment, results, points });
  const verdict = answerNote('claims/test-cases', text, { nHeld, nClaims: claims.length, nCases });
  return { answer: composeAnswer([verdict, diverged, risen], { isWarning: Boolean(diverged ?? risen) }) };
}
