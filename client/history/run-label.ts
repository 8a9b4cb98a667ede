/** Describes a run in lists: `loss 0.2, 5/5 claims hold, 14:05:40, 12 s, study.syncline`. */
import { formatDuration } from '../../runtime/base/units/time-left.ts';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import { metricText, type RunRow } from '../../runtime/host/runs/run-rows.ts';

/** The text after the name of the run. Begins with its results, because a narrow view cuts the end. */
export function runDescription(row: RunRow, now: Date): string {
  return [metricText(row), row.outcome, startOf(row, now), formatDuration(row.seconds * 1000), row.file]
    .filter(Boolean)
    .join(', ');
}

/** With seconds for the runs of today, because several runs in a minute are common. */
export function startOf(run: Pick<PastRun, 'started'>, now: Date): string {
  const started = new Date(run.started);
  return started.toDateString() === now.toDateString() ? started.toLocaleTimeString('en-GB') : momentOf(started, now);
}

/** Whether the run finished without failed points or claims. */
export const isSound = ({ state, claims, nFailures }: PastRun): boolean =>
  state === 'done' && claims.hold === claims.total && nFailures === 0;

/** `run 14:05, compared with run 13:50`; with seconds if the moments look the same. */
export function comparisonLabel(later: Date, earlier: Date, now: Date): string {
  const [one, other] = [momentOf(later, now), momentOf(earlier, now)];
  if (one !== other) return `run ${one}, compared with run ${other}`;
  const isToday = later.toDateString() === now.toDateString();
  const day = isToday
    ? ''
    : `${later.toLocaleDateString('en-GB', { day: 'numeric', month: 'short', year: 'numeric' })} `;
  const exact = (moment: Date) => day + moment.toLocaleTimeString('en-GB');
  return `run ${exact(later)}, compared with run ${exact(earlier)}`;
}

/** `14:05`, `21 Dec 14:05`, `21 Dec 2025` */
export function momentOf(moment: Date, now: Date): string {
  const time = moment.toTimeString().slice(0, 5);
  if (moment.toDateString() === now.toDateString()) return time;
  const day = moment.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });
  return moment.getFullYear() === now.getFullYear() ? `${day} ${time}` : `${day} ${moment.getFullYear()}`;
}
