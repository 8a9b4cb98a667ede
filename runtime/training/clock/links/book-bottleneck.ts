/**
 * The fast path of `bookFairly` for idle links, if one of them limits all messages, such as the cable of a server. All
 * active messages then have the same rate, so they end in the order in which they start. Times are in ticks.
 */
import type { Load, Transfer } from '../../../api/traffic.ts';
import { secondsOf, ticksOf, toleranceAt } from '../ticks.ts';
import type { Booking } from './book-transfer.ts';
import type { Occupancy, Piece } from './occupancy.ts';

/** A time in which the number of active messages is constant, with the B/s and the B of each. */
type Interval = Omit<Piece, 'load'>;

/** Its pieces are rarely needed, and their total number can be quadratic. */
class SharedBooking implements Booking {
  end = Infinity;
  /** Its range of `intervals`. */
  first = 0;
  last = 0;
  /** It ends when a message that was always active would have sent so many bytes. */
  goal = 0;
  readonly begin: number;
  readonly load: Load;
  private readonly intervals: readonly Interval[];
  private listed: Piece[] | undefined;

  constructor(begin: number, load: Load, intervals: readonly Interval[]) {
    this.begin = begin;
    this.load = load;
    this.intervals = intervals;
  }

  get pieces(): Piece[] {
    const { load } = this;
    this.listed ??= this.intervals
      .slice(this.first, this.last)
      .map(({ from, to, rate, amount }) => ({ from, to, load, rate, amount }));
    return this.listed;
  }
}

/** `undefined` if it does not apply. */
export function bookAtBottleneck(
  occupancy: Occupancy,
  transfers: readonly Transfer[],
  size: number,
  starts: readonly number[],
): readonly Booking[] | undefined {
  if (occupancy.changes.length > 0 || starts.includes(Infinity)) return undefined;
  const loads = transfers.map((transfer) => transfer.loadIn(0));
  const [{ links: candidates, time }] = loads;
  const limitsAll = (link: number): boolean =>
    loads.every((load) => load.time === time && load.busy[load.links.indexOf(link)] === time);
  if (time === Infinity || !candidates.some(limitsAll)) return undefined;
  if (!loads.every((load, k) => occupancy.isIdleFor(load, starts[k]))) return undefined;

  const intervals: Interval[] = [];
  const bookings = loads.map((load, k) => new SharedBooking(starts[k], load, intervals));
  const queue = bookings.toSorted((a, b) => a.begin - b.begin);
  let now = 0;
  let sent = 0;
  for (let nStarted = 0, nEnded = 0; nEnded < queue.length; ) {
    if (nStarted === nEnded) now = queue[nStarted].begin;
    for (; nStarted < queue.length && queue[nStarted].begin <= now; nStarted++) {
      queue[nStarted].first = intervals.length;
      queue[nStarted].goal = sent + size;
    }
    const rate = 1 / ((nStarted - nEnded) * time);
    const remaining = queue[nEnded].goal - sent;
    const end = now + ticksOf(remaining / rate);
    const to = nStarted < queue.length ? Math.min(end, queue[nStarted].begin) : end;
    const amount = to === end ? remaining : rate * secondsOf(to - now);
    intervals.push({ from: now, to, rate, amount });
    sent = to === end ? queue[nEnded].goal : sent + amount;
    now = to;
    for (; nEnded < nStarted && queue[nEnded].goal <= sent + rate * secondsOf(toleranceAt(now)); nEnded++) {
      queue[nEnded].last = intervals.length;
      queue[nEnded].end = now;
    }
  }
  for (const booking of bookings) {
    occupancy.defer({ end: booking.end, weight: 1, pieces: () => booking.pieces });
    occupancy.addBusy(booking.load, size);
  }
  return bookings;
}
