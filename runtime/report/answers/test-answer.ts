/** The answer of a training whose points are test cases, as **Add a Test** writes them. Such points do not compete. */

import type { ClaimResult } from '../../api/report.ts';
import { answerNote } from '../../base/notes/note.ts';
import type { Study } from '../comparison/study.ts';
import { hasTestCases } from '../question/test-cases.ts';
import type { Verdict } from './selection.ts';
import { counted } from './words.ts';

/** `undefined` for other experiments. */
export function testAnswer(study: Study, claims: readonly ClaimResult[]): Verdict | undefined {
  if (!hasTestCases(study)) return undefined;
  const nCases = study.results.grid.nPoints;
  const nHeld = claims.filter(({ passed }) => passed).length;
  const verb = claims.length === 1 ? 'holds' : 'hold';
  const text = `${nHeld} of ${counted(claims.length, 'claim')} ${verb} in ${counted(nCases, 'test case')}.`;
  const verdict = answerNote('claims/test-cases', text, { nHeld, nClaims: claims.length, nCases });
  return { sentences: [verdict], isFirst: true };
}
