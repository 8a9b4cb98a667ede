/**
 * The second half of the audit: no message waits while its data exist and its links are free, and no worker waits for
 * nothing. It imports nothing from the clock. Times are in s.
 */

/** An interval in which a transfer runs at a constant rate. */
export interface Activity {
  readonly from: number;
  readonly to: number;
  /** The fraction of its speed without other traffic. */
  readonly speed: number;
  /** By link or interface: the fraction of its capacity that the transfer uses. */
  readonly shares: ReadonlyMap<number, number>;
}

/** A message, or a whole collective. */
export interface AuditedTransfer {
  readonly name: string;
  /** When its data exist, and when its last byte is sent or it is cancelled. */
  readonly ready: number;
  readonly end: number;
  readonly activities: readonly Activity[];
  /** The end of the earlier collectives of its communicator. */
  readonly queuedUntil: number;
  /** The links and interfaces that it needs at a time; `undefined` if one of them is broken. */
  linksAt(time: number): readonly number[] | undefined;
}

/** Something begins after a wait, so one of `workers` must have a reason to continue at this time. */
export interface Start {
  readonly name: string;
  readonly workers: readonly number[];
  readonly at: number;
}

/** A computation of the worker ends, a message reaches it, or a barrier releases it. */
export interface Reason {
  readonly worker: number;
  readonly at: number;
}

const FULL = 1 - 1e-6;
/** Only the longest intervals of a transfer are checked, because their total number can be quadratic. */
const MAX_INTERVALS = 48;

const toleranceAt = (time: number): number => 1e-11 + 1e-9 * time;

/** The number of ascending `times` that are at most `time`. */
function countUntil(times: ArrayLike<number>, time: number): number {
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (times[middle] <= time) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function startsWithoutReason(starts: readonly Start[], reasons: readonly Reason[]): readonly string[] {
  const byWorker: number[][] = [];
  for (const { worker, at } of reasons.toSorted((a, b) => a.at - b.at)) {
    byWorker[worker] ??= [];
    byWorker[worker].push(at);
  }
  return starts.flatMap(({ name, workers, at }) => {
    const latest = workers.reduce((last, worker) => {
      const times = byWorker[worker] ?? [];
      return Math.max(last, times[countUntil(times, at + toleranceAt(at)) - 1] ?? 0);
    }, 0);
    return latest < at - toleranceAt(at) ? `${name} waits for nothing from ${latest} s until ${at} s` : [];
  });
}

/** `used[i]` is the utilization from `times[i]` on. */
interface Utilization {
  readonly times: readonly number[];
  readonly used: readonly number[];
}

function utilizationsOf(transfers: readonly AuditedTransfer[]): ReadonlyMap<number, Utilization> {
  const changes = new Map<number, [time: number, change: number][]>();
  for (const { from, to, shares } of transfers.flatMap(({ activities }) => activities)) {
    for (const [link, share] of shares) {
      if (!changes.has(link)) changes.set(link, []);
      changes.get(link)?.push([from, share], [to, -share]);
    }
  }
  return new Map(
    [...changes].map(([link, ofLink]) => {
      const used: number[] = [];
      for (const [, change] of ofLink.sort((a, b) => a[0] - b[0])) used.push((used.at(-1) ?? 0) + change);
      return [link, { times: ofLink.map(([time]) => time), used }];
    }),
  );
}

/** A transfer may only be slower than it is alone while one of its links is full or broken. */
export function waitsOnFreeLinks(transfers: readonly AuditedTransfer[]): readonly string[] {
  const utilizations = utilizationsOf(transfers);
  const changesOf = (link: number, from: number, to: number): readonly number[] => {
    const times = utilizations.get(link)?.times ?? [];
    return times.slice(countUntil(times, from), countUntil(times, to));
  };
  const isFull = (link: number, time: number): boolean => {
    const utilization = utilizations.get(link);
    return utilization !== undefined && utilization.used[countUntil(utilization.times, time) - 1] >= FULL;
  };
  return transfers.flatMap(({ name, ready, end, activities, queuedUntil, linksAt }) => {
    const from = Math.max(ready, queuedUntil);
    if (!(from < end && end < Infinity)) return [];
    const inner = [
      ...activities.flatMap((activity) => [activity.from, activity.to]),
      ...(linksAt(from) ?? []).flatMap((link) => changesOf(link, from, end)),
    ];
    const times = Float64Array.from(new Set([from, end, ...inner.filter((time) => from < time && time < end)])).sort();
    const idle = Array.from(times.subarray(1), (to, i) => ({ from: times[i], to, middle: (times[i] + to) / 2 }))
      .filter((interval) => interval.to - interval.from > toleranceAt(interval.to))
      .sort((a, b) => b.to - b.from - (a.to - a.from))
      .slice(0, MAX_INTERVALS)
      .find(({ middle }) => {
        const activity = activities.find((one) => one.from <= middle && middle < one.to);
        const links = activity ? [...activity.shares.keys()] : linksAt(middle);
        return (activity?.speed ?? 0) < FULL && links?.every((link) => !isFull(link, middle));
      });
    return idle ? `${name} waits from ${idle.from} s until ${idle.to} s, although its links are free` : [];
  });
}
