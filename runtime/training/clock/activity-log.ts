/**
 * The recent history of each worker: when it computes, waits for a message, or is down. It is kept while a deadline or
 * a barrier can still stop the worker in the past. Times are in ticks.
 *
 * To stop a late worker at a deadline, the clock undoes its later work. Suppose that two workers take 2,000 local steps
 * of 0.1 s and 1 s, and then average with `deadline: 300 s`. The first is ready at 200 s, so the second stops at 500 s,
 * and its last 1,500 s are undone. Uninterrupted computation can have any length. If it alternates with communication,
 * only the intervals within the limits below can be undone.
 */

/** Unlike other messages, a download only counts as communication while its worker waits for it. */
export type IntervalKind = 'computing' | 'message' | 'download' | 'down';

export interface Interval {
  kind: IntervalKind;
  from: number;
  to: number;
}

export interface ActivityLog {
  add(worker: number, kind: IntervalKind, from: number, to: number): void;
  /** Moves everything from `time` on later by `ticks`. */
  postpone(worker: number, time: number, ticks: number): void;
  /** The same for a failure at `time`, after which the worker is down for `ticks`. */
  addFailure(worker: number, time: number, ticks: number): void;
  /**
   * Stops a worker, and returns what it has not done, in the order of time. A worker that is down stays down, so that
   * interval is returned with its start before `time`.
   */
  cut(worker: number, time: number): readonly Interval[];
  /** The earliest time at which a worker can still be stopped. */
  knownFrom(worker: number): number;
  /** Allows the oldest intervals of these workers to be dropped. */
  passDeadline(workers: readonly number[]): void;
  /** No later cut is before `time`. */
  forgetUntil(time: number): void;
}

/** A worker keeps this many intervals, or all since its last deadline. Older ones only matter if the workers drift apart. */
const MAX_INTERVALS = 1024;
/** Limits for the intervals since the last deadline, which may never be followed by another. */
const MAX_RECENT = { perWorker: 2 ** 15, total: 2 ** 20 };

export const ticksIn = (intervals: readonly Interval[], kind: IntervalKind): number =>
  intervals.reduce((sum, interval) => sum + (interval.kind === kind ? interval.to - interval.from : 0), 0);

export function createActivityLog(nWorkers: number): ActivityLog {
  const byWorker = Array.from({ length: nWorkers }, (): Interval[] => []);
  const knownFrom = new Float64Array(nWorkers);
  const nSinceDeadline = new Float64Array(nWorkers);
  const maxRecent = Math.min(MAX_RECENT.perWorker, MAX_RECENT.total / nWorkers);

  /** Removes the parts from `time` on, and returns them. */
  function split(worker: number, time: number): Interval[] {
    const intervals = byWorker[worker];
    let first = intervals.length;
    while (first > 0 && (intervals[first - 1].to > time || intervals[first - 1].from >= time)) first--;
    return intervals.splice(first).map((interval) => {
      if (interval.from >= time) return interval;
      if (interval.kind === 'down') {
        intervals.push(interval);
        return interval;
      }
      intervals.push({ ...interval, to: time });
      return { ...interval, from: time };
    });
  }

  function postpone(worker: number, time: number, ticks: number, failure?: Interval): void {
    const later = split(worker, time).filter(({ from }) => from >= time);
    if (failure) byWorker[worker].push(failure);
    for (const { kind, from, to } of later) byWorker[worker].push({ kind, from: from + ticks, to: to + ticks });
  }

  return {
    add(worker, kind, from, to) {
      if (to <= from) return;
      const intervals = byWorker[worker];
      // Merging changes the rounding of sums, so short histories stay as they are.
      const last = intervals.length >= MAX_INTERVALS ? intervals.at(-1) : undefined;
      if (last?.kind === kind && last.to === from) {
        last.to = to;
        return;
      }
      nSinceDeadline[worker]++;
      const capacity = Math.max(MAX_INTERVALS, Math.min(nSinceDeadline[worker], maxRecent));
      let oldest: Interval | undefined;
      while (intervals.length >= capacity) oldest = intervals.shift();
      if (oldest) knownFrom[worker] = oldest.to;
      // Intervals that live this long would fill the old generation of the heap, so they are reused.
      intervals.push(oldest ? Object.assign(oldest, { kind, from, to }) : { kind, from, to });
    },
    postpone,
    addFailure: (worker, time, ticks) => postpone(worker, time, ticks, { kind: 'down', from: time, to: time + ticks }),
    cut: split,
    knownFrom: (worker) => knownFrom[worker],
    passDeadline(workers) {
      for (const worker of workers) nSinceDeadline[worker] = 0;
    },
    forgetUntil(time) {
      for (const intervals of byWorker) while (intervals.length > 0 && intervals[0].to <= time) intervals.shift();
    },
  };
}
