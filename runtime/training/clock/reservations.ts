/**
 * When links and workers are occupied by messages that nobody blocks on. Calls reserve in the order of the text: a
 * message takes the first interval in which all that it needs is free, which can lie before those of earlier calls.
 */
import type { Transfer } from '../../api/traffic.ts';
import type { Flight } from './ledger.ts';
import { ticksFrom } from './phases.ts';
import { SLACK, ticksOf } from './ticks.ts';

/** Intervals kept per resource. Older gaps count as occupied. */
const MOST_INTERVALS = 64;

/** All times are in ticks. */
export interface Reservations {
  /** Returns the start of a collective, which occupies all links of its members. */
  collective(members: readonly number[], ready: number, durationFrom: (start: number) => number): number;
  /** Schedules the messages of one call. Their times already include that they share links. */
  transfers(transfers: readonly Transfer[], readyOf: (transfer: Transfer) => number): readonly Flight[];
}

/** Disjoint intervals in ascending order, each as its start and its end. */
type Intervals = number[];

/** The index of the start of the first interval that ends at `time` or later. Most calls concern the last ones. */
function firstUntil(intervals: Readonly<Intervals>, time: number): number {
  let index = intervals.length;
  while (index > 0 && intervals[index - 1] >= time) index -= 2;
  return index;
}

/** Resources are links, from 0, and two for each worker: its collectives, and its point-to-point messages. */
const collectivesOf = (worker: number): number => -1 - 2 * worker;
const messagesOf = (worker: number): number => -2 - 2 * worker;

/** `delay`: see `ChannelParts`. */
export function createReservations(delay: () => number): Reservations {
  const ofLinks: Intervals[] = [];
  const ofWorkers: Intervals[] = [];

  function intervalsOf(resource: number): Intervals {
    const lists = resource < 0 ? ofWorkers : ofLinks;
    const index = resource < 0 ? -1 - resource : resource;
    while (lists.length <= index) lists.push([]);
    return lists[index];
  }

  function firstFree(resources: readonly number[], ready: number, durationFrom: (start: number) => number): number {
    let start = ready;
    for (let before = -1; start > before; ) {
      before = start;
      const duration = durationFrom(start);
      if (duration <= 0) break;
      for (const resource of resources) {
        const known = intervalsOf(resource);
        for (let i = firstUntil(known, start); i < known.length; i += 2) {
          if (known[i] < before + duration - SLACK && known[i + 1] > start + SLACK) start = known[i + 1];
        }
      }
    }
    return start;
  }

  function occupy(resources: readonly number[], start: number, end: number): void {
    if (end <= start) return;
    for (const resource of resources) {
      const known = intervalsOf(resource);
      const first = firstUntil(known, start);
      let last = first;
      while (last < known.length && known[last] <= end) last += 2;
      if (first === known.length) known.push(start, end);
      else if (last === first) known.splice(first, 0, start, end);
      else {
        known[first] = Math.min(start, known[first]);
        known[first + 1] = Math.max(end, known[last - 1]);
        if (last > first + 2) known.splice(first + 2, last - first - 2);
      }
      if (known.length > 2 * MOST_INTERVALS) known.splice(1, 2);
    }
  }

  return {
    collective(members, ready, durationFrom) {
      const own = members.map(collectivesOf);
      const start = firstFree([...own, ...members.map(messagesOf)], ready, durationFrom);
      occupy(own, start, start + durationFrom(start));
      return start;
    },
    // A link is free again while the last byte is still on its way.
    transfers(transfers, readyOf) {
      const flights = transfers.map((transfer) => {
        const { links, from, to, latency } = transfer;
        const heldFrom = (at: number): number => ticksFrom(transfer, at + delay()) - ticksOf(latency);
        const start = firstFree([...links, collectivesOf(from), collectivesOf(to)], readyOf(transfer), heldFrom);
        return { transfer, start, duration: ticksFrom(transfer, start + delay()) };
      });
      for (const { transfer, start, duration } of flights) {
        const { links, from, to, latency } = transfer;
        occupy([...links, messagesOf(from), messagesOf(to)], start, start + (duration - ticksOf(latency)));
      }
      return flights;
    },
  };
}
