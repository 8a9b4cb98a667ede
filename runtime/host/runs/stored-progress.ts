/** Counts the results that a run has stored. On a full disk, its process computes more than that. */
import { completeLines, headerIn, scanLines } from '../../base/records/scan.ts';
import type { PastRun } from './past-run.ts';

/** `counted` is what the process has reported. Its total stays, unless it is unknown. */
export function storedProgress(records: string, counted: PastRun['runs']): PastRun['runs'] {
  const lines = completeLines(records);
  let done = 0;
  for (const [{ type }, line] of scanLines(lines))
    if ((type === 'summary' || type === 'failure') && !line.includes('"isFresh":true')) done++;
  const header = counted.total > 0 ? undefined : headerIn(lines);
  return { done, total: header ? (header.nRuns ?? header.nPoints * header.nRepeats) : counted.total };
}
