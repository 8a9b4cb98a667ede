/** Which runs a store removes to stay within its limits. */
import { formatDuration } from '../../base/units/time-left.ts';
import { isKept, type PastRun } from './past-run.ts';

export interface StoreLimits {
  readonly nRuns: number;
  readonly bytes: number;
  /** The number of latest runs that stay however cheap they are. */
  readonly nLatest: number;
}

export const LIMITS: StoreLimits = { nRuns: 200, bytes: 500e6, nLatest: 50 };

/** ms for which a deleted run can be brought back. */
const UNDO_TIME = 24 * 3600 * 1000;
/** s; the removal of a longer run is reported. */
const LONG = 60;

export interface SizedRun {
  readonly run: PastRun;
  readonly bytes: number;
}

/**
 * Running and kept runs stay, as does the latest one, and their size does not count. The other latest runs stay if they fit,
 * and then the older ones that took longest.
 */
export function expiredRuns(runs: readonly SizedRun[], limits: StoreLimits, now: number): readonly PastRun[] {
  const endOf = ({ run }: SizedRun): number =>
    run.state === 'running' ? now : Date.parse(run.started) + 1000 * (run.seconds - (run.secondsBefore ?? 0));
  const listed = runs.filter(({ run }) => run.deletedAt === undefined).sort((a, b) => endOf(b) - endOf(a));
  const mayGo = (one: SizedRun): boolean => one !== listed[0] && one.run.state !== 'running' && !isKept(one.run);
  const secondsPerByte = ({ run, bytes }: SizedRun): number => run.seconds / (bytes + 1);
  const latest = listed.slice(0, limits.nLatest).filter(mayGo);
  const older = listed.slice(limits.nLatest).filter(mayGo);
  latest.sort((a, b) => secondsPerByte(b) - secondsPerByte(a) || a.bytes - b.bytes);
  older.sort((a, b) => b.run.seconds - a.run.seconds);
  const staying = { nRuns: 1, bytes: 0 };
  const evicted = [...latest, ...older].filter(({ bytes }) => {
    if (staying.nRuns >= limits.nRuns || staying.bytes + bytes > limits.bytes) return true;
    staying.nRuns++;
    staying.bytes += bytes;
    return false;
  });
  const deleted = runs.filter(({ run }) => run.deletedAt !== undefined && now - run.deletedAt > UNDO_TIME);
  return [...evicted, ...deleted].map(({ run }) => run);
}

/** A sentence that names the long runs among the expired ones; `undefined` if there are none. */
export function describeEvicted(expired: readonly PastRun[]): string | undefined {
  const names = expired
    .filter(({ seconds, deletedAt }) => seconds > LONG && deletedAt === undefined)
    .map(({ id, experiment, seconds }) => `${id} (${experiment}, ${formatDuration(1000 * seconds)})`);
  if (names.length === 0) return undefined;
  return `the store of runs is full, and has removed ${names.length === 1 ? 'run' : 'runs'} ${names.join(', ')}; runs with a name, a note or a pin stay`;
}
