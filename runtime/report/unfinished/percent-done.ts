/** How far an experiment has come, including the steps of its unfinished runs. */
import type { ExperimentReport } from '../../api/report.ts';

export function percentDone(report: ExperimentReport | null): number {
  if (!report?.progress.total) return 0;
  const { progress, unfinished = [], searches } = report;
  const shares = unfinished.map(({ state, step, maxSteps }) => {
    // A search counts a stopped trial as done.
    if (state === 'stopped') return searches ? 0 : 1;
    return state === 'ended' ? 0 : step / maxSteps;
  });
  return Math.min(100, (100 * shares.reduce((sum, share) => sum + share, progress.done)) / progress.total);
}
