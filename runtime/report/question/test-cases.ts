/** Recognizes a training whose points are test cases, as **Add a Test** writes them. It needs no runs. */
import { isOperation } from '../../api/operations.ts';
import type { Claim } from '../../api/plan.ts';
import { namesIn, readsOtherRuns } from '../../base/expr/walk.ts';
import type { Study } from '../comparison/study.ts';
import { cellOf } from '../table/rows.ts';

/**
 * A test has no chart, and one `vary` line with a label by which each claim selects its cases. The cases differ in both
 * the settings of a written problem and their length, and each has a claim; or there are two that are claimed to be equal.
 */
export function hasTestCases({ experiment: { run, charts, claims }, results, lines }: Study): boolean {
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
