/** Describes the state of a run: `12 of 48 points`, `48 points, 5 of 5 claims hold`. */

import type { ClaimResult, ExperimentReport } from '../../runtime/api/report.ts';
import { describePointCount } from '../../runtime/base/text/point-count.ts';
import { pointsOfReport } from '../../runtime/charts/tables/seed-means.ts';
import type { ResultsView } from '../messages.ts';

export function statusSentence(view: ResultsView): string {
  if (view.state === 'failed') return view.problem ?? 'the run ended unexpectedly';
  if (!view.report && view.earlier) return 'its results were not kept: run it again to see them';
  if (!view.report) return view.state === 'running' ? 'waiting for the first point' : 'before the first point';
  const { failures, expectations } = view.report;
  const parts = [view.isComparison ? comparedPoints(view.report) : progressOf(view.report)];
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

function progressOf({ progress: { done, total, seeds = 1 } }: ExperimentReport): string {
  if (done < total) return `${done} of ${plural(total, seeds > 1 ? 'result' : 'point')}`;
  return describePointCount(total / seeds, seeds);
}

/** Compared runs can have different numbers of seeds. */
function comparedPoints(report: ExperimentReport): string {
  const { done, total, seeds } = report.progress;
  const points = seeds ? [] : pointsOfReport(report);
  const counts = new Set(points.map(({ runs }) => runs.length));
  if (Math.max(...counts) <= 1) return progressOf(report);
  if (done < total) return `${done} of ${plural(total, 'result')}`;
  return describePointCount(points.length, Math.min(...counts), Math.max(...counts));
}

function plural(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`;
}
