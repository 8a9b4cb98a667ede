/** Adds up the progress of the trainings of several threads. */
import type { Underway } from '../../api/report.ts';
import type { UnfinishedRecord } from '../../api/unfinished.ts';

/** The function takes the latest progress of a thread, and returns the sum over all threads. */
export function createUnderwaySum<Thread>(): (thread: Thread, underway: Underway) => Underway {
  const fractions = new Map<Thread, number>();
  const latest = new Map<Thread, readonly UnfinishedRecord[]>();
  return (thread, { runs, mayEndEarly, records }) => {
    fractions.set(thread, runs);
    latest.set(
      thread,
      records ?? (latest.get(thread) ?? []).map(({ left: _, ...run }) => ({ ...run, state: 'ended' })),
    );
    const sum = [...fractions.values()].reduce((total, fraction) => total + fraction, 0);
    return { runs: sum, mayEndEarly, records: [...latest.values()].flat() };
  };
}
