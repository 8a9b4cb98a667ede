/** The answer of a training whose points are test cases, as **Add a Test** writes them. Such points do not compete. */

import { isOperation } from '../../api/operations.ts';
import type { Claim } from '../../api/plan.ts';
import type { ClaimResult } from '../../api/report.ts';
import { namesIn, readsOtherRuns } from '../../base/expr/walk.ts';
import { composeAnswer } from '../../base/notes/answer.ts';
import { answerNote } from '../../base/notes/note.ts';
import type { Study } from '../comparison/study.ts';
import type { FinishedPoint } from '../results/finished-points.ts';
import { cellOf } from '../table/rows.ts';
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

/**
 * A test has no chart, and one `vary` line with a label by which each claim selects its cases. The cases differ in both
 * the settings of a written problem and their length, and each has a claim; or there are two that are claimed to be equal.
 */
function hasTestCases({ experiment: { run, charts, claims }, results, lines }: Study): boolean {
  if (!isOperation('train', run) || charts.length > 0 || claims.length === 0 || lines.length !== 1) return false;
  const [{ axes }] = lines;
  const labels = axes.filter(({ isNamed, parts }) => isNamed && parts.size === 0);
  const selectsCases = ({ where }: Claim): boolean =>
    where !== null && labels.some(({ name }) => namesIn(where).has(name));
  if (!claims.every(selectsCases)) return false;
  const changed = new Set(axes.flatMap(({ parts }) => [...parts]));
  const variesMethod = axes.some(({ isNamed, parts }) => isNamed && parts.has('method'));
  const isWritten = run.problem.op === 'kind' && run.problem.body !== undefined;
  const hasClaim = (point: number): boolean =>
    claims.some(({ where }) => where !== null && cellOf(where, results.scopeAt(point)) === true);
  if (changed.has('other') && changed.has('budget') && !variesMethod && isWritten)
    return [...Array(results.grid.nPoints).keys()].every(hasClaim);
  return results.grid.nPoints === 2 && claims.every(({ equation }) => equation && readsOtherRuns(equation));
}
