/** Describes the state of a run: `12 of 48 points`, `48 points, 5 of 5 claims hold`. */
import type { ClaimResult, RunsDone } from '../../runtime/api/report.ts';
import type { ResultsView } from '../messages.ts';

export function statusSentence(view: ResultsView): string {
  if (view.state === 'failed') return view.problem ?? 'the run ended unexpectedly';
  if (!view.report && view.earlier) return 'its results were not kept: run it again to see them';
  if (!view.report) return view.state === 'running' ? 'waiting for the first point' : 'before the first point';
  const { progress, failures, expectations } = view.report;
  const parts = [progressOf(progress)];
  if (failures.length > 0) parts.push(`${failures.length} failed`);
  const nStopped = view.report.unfinished?.filter(({ state }) => state === 'stopped').length ?? 0;
  if (nStopped > 0) parts.push(`${nStopped} stopped`);
  if (expectations.length > 0 && view.state !== 'running') parts.push(verdictsOf(expectations, view.changed));
  if (view.state === 'interrupted' && view.run) parts.push('Continue Run computes the other points');
  if (view.note) parts.push(view.note.replaceAll('`', ''));
  if (view.left) parts.push(view.left);
  return parts.join(', ');
}

/** A claim is undecided if the run ended before its last point. */
function verdictsOf(claims: readonly ClaimResult[], isOld = false): string {
  const n = (verdict: ClaimResult['passed']) => claims.filter(({ passed }) => passed === verdict).length;
  const all = plural(claims.length, 'claim');
  if (n(null) === claims.length) return `${all} undecided`;
  const held = `${n(true)} of ${all} ${isOld ? 'held before the change' : claims.length === 1 ? 'holds' : 'hold'}`;
  return n(null) > 0 ? `${held}, ${n(null)} undecided` : held;
}

/** With several seeds, runs are counted instead of points. */
function progressOf({ done, total, seeds = 1 }: RunsDone): string {
  const noun = seeds > 1 ? 'run' : 'point';
  if (done < total) return `${done} of ${plural(total, noun)}`;
  return seeds > 1 ? `${plural(total, noun)} at ${plural(total / seeds, 'point')}` : plural(total, noun);
}

function plural(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`;
}
