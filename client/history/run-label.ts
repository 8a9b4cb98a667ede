/** Describes a run in the history: `14:05:40, 5/5 claims hold, 12 s, multitree.syncline`. */
import { formatDuration } from '../../runtime/base/units/time-left.ts';
import { isQuickRun, type PastRun } from './past-run.ts';

/**
 * The text after the name of the experiment. Begins with what tells its runs apart, because a narrow view cuts the end:
 * with seconds for those of today, because several runs in a minute are common.
 */
export function runDescription(run: PastRun, now: Date): string {
  const { file, seconds } = run;
  const started = new Date(run.started);
  const moment =
    started.toDateString() === now.toDateString() ? started.toLocaleTimeString('en-GB') : momentOf(started, now);
  const outcome = [run.isReal ? 'real run' : outcomeOf(run), ...(isQuickRun(run) ? ['quick run'] : [])];
  return [moment, ...outcome, formatDuration(seconds * 1000), file].join(', ');
}

export function outcomeOf({ state, claims, runs, nFailures }: PastRun): string {
  if (state !== 'done') return `${state} after ${runs.done} of ${runs.total} points`;
  const held =
    claims.total > 0
      ? `${claims.hold}/${claims.total} claims hold`
      : `${runs.total} ${runs.total === 1 ? 'point' : 'points'}`;
  return nFailures > 0 ? `${held}, ${nFailures} failed` : held;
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
  const time = moment.toLocaleTimeString('en-GB', { hour: '2-digit', minute: '2-digit' });
  if (moment.toDateString() === now.toDateString()) return time;
  const day = moment.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });
  return moment.getFullYear() === now.getFullYear() ? `${day} ${time}` : `${day} ${moment.getFullYear()}`;
}
