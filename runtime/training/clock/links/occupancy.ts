/**
 * The one record of how much of each link is in use at each time. Transfers are booked in the order of their calls,
 * which need not be the order of their times, and get the bandwidth that earlier bookings have left. Times are in
 * ticks of the ledger.
 */
import type { Load } from '../../../api/traffic.ts';
import { phaseAt } from '../phases.ts';
import { secondsOf, toleranceAt } from '../ticks.ts';
import { Profile } from './profile.ts';

/** An interval in which a transfer runs at a constant rate. */
export interface Piece {
  readonly from: number;
  to: number;
  readonly load: Load;
  /** Multiples of `load` per s, and in the whole interval. For a point-to-point message, these are B/s and B. */
  readonly rate: number;
  amount: number;
}

/** Transfers that have been timed. They are only entered if another transfer may meet them. */
export interface DeferredBooking {
  /** The fast path, if it keeps track of its own transfers. */
  readonly owner?: object;
  readonly end: number;
  /** Roughly how many numbers it keeps in memory. */
  readonly weight: number;
  pieces(): Iterable<Piece>;
}

export interface OccupancyParts {
  readonly nLinkIds: number;
  readonly nWorkers: number;
  /** Ticks of the run at which the network changes. */
  readonly changes: readonly number[];
  readonly notes: Set<string>;
  /** Ticks by which the run is later than the ledger. */
  delay(): number;
}

/** Limits for the segments of a link, and for deferred bookings. They matter if workers drift apart without bound. */
const MIN_HISTORY = 32;
const MAX_HISTORY = 4096;

const DISCARDED =
  'some messages were ready so long before others on their links that they were delayed; their times are upper bounds';

export class Occupancy {
  readonly changes: readonly number[];
  readonly notes: Set<string>;
  readonly delay: () => number;
  /** s, by link: its bytes divided by its bandwidth. Complete after `busyUntil`. */
  readonly busy: Float64Array;
  private readonly nWorkers: number;
  private readonly maxHistory: number;
  private profiles: (Profile | undefined)[] = [];
  /** Amounts that `busy` does not include yet. Most runs repeat a few loads. */
  private readonly uncounted = new Map<Load, number>();
  private deferred: DeferredBooking[] = [];
  private deferredEnd = -Infinity;
  private addedWeight = 0;
  /** Deferred bookings that end until then have been discarded. */
  private knownFrom = -Infinity;
  /** The end of all bookings, the owner of the last one, and the end of those before its current series. */
  private end = -Infinity;
  private owner: object | undefined;
  private endOfOthers = -Infinity;
  private readonly horizons: (() => number)[] = [];
  private lastHorizon = -Infinity;
  private workSinceHorizon = 0;

  constructor({ nLinkIds, nWorkers, changes, notes, delay }: OccupancyParts) {
    this.changes = changes;
    this.notes = notes;
    this.delay = delay;
    this.nWorkers = nWorkers;
    this.maxHistory = MAX_HISTORY + 4 * nWorkers;
    this.busy = new Float64Array(nLinkIds + nWorkers);
  }

  /** An id that is booked like a link, for the collectives of a worker that must run one at a time. */
  streamOf(worker: number): number {
    return this.busy.length - this.nWorkers + worker;
  }

  /** `horizon` returns a time before which the caller will start no more transfers. The past before all is discarded. */
  keepFrom(horizon: () => number): void {
    this.horizons.push(horizon);
    this.lastHorizon = -Infinity;
  }

  phaseAt(time: number): number {
    return this.changes.length === 0 ? 0 : phaseAt(this.changes, time + this.delay());
  }

  endOfPhase(phase: number): number {
    return phase < this.changes.length ? this.changes[phase] - this.delay() : Infinity;
  }

  /** Whether all links are idle from `time` on, apart from the transfers of `owner`. */
  isIdleFrom(time: number, owner?: object): boolean {
    return (owner && owner === this.owner ? this.endOfOthers : this.end) <= time + toleranceAt(time);
  }

  /** The same for the links of one load. */
  isIdleFor(load: Load, time: number): boolean {
    if (this.isIdleFrom(time)) return true;
    const from = time + toleranceAt(time);
    return (
      this.open(time, load) === time && load.links.every((link) => this.profileOf(link).peak(from, Infinity) === 0)
    );
  }

  /** Must be called before profiles are read for a transfer that is ready at `start`. Returns when it may start. */
  open(start: number, { links }: Load): number {
    if (links.length === 0) return start;
    this.enterDeferred(start);
    let known = this.knownFrom;
    for (let i = 0; i < links.length; i++) known = Math.max(known, this.profileOf(links[i]).knownFrom);
    if (known <= start + toleranceAt(start)) return start;
    this.notes.add(DISCARDED);
    return known;
  }

  profileOf(link: number): Profile {
    if (this.profiles.length === 0) this.profiles = new Array(this.busy.length);
    this.profiles[link] ??= new Profile();
    return this.profiles[link];
  }

  book(pieces: readonly Piece[]): void {
    for (const piece of pieces) {
      this.enter(piece);
      this.addBusy(piece.load, piece.amount);
      this.extend(piece.to, undefined);
    }
  }

  /** Releases what a transfer has booked from `time` on, and shortens its `pieces`. */
  cancel(pieces: Piece[], time: number): void {
    if (pieces.length > 0) this.enterDeferred(Math.max(time, pieces[0].from));
    for (let piece = pieces.at(-1); piece && (piece.to > time || piece.from >= time); piece = pieces.at(-1)) {
      const from = Math.max(time, piece.from);
      const amount = from === piece.from ? piece.amount : (piece.amount * (piece.to - from)) / (piece.to - piece.from);
      this.enter({ ...piece, from, rate: -piece.rate });
      this.addBusy(piece.load, -amount);
      piece.amount -= amount;
      piece.to = from;
      if (from === piece.from) pieces.pop();
    }
  }

  /** The caller counts its load with `addBusy` or `count`. */
  defer(booking: DeferredBooking): void {
    this.addedWeight += booking.weight;
    if (this.addedWeight > MIN_HISTORY) this.discardDeferred();
    this.deferred.push(booking);
    this.deferredEnd = Math.max(this.deferredEnd, booking.end);
    this.extend(booking.end, booking.owner);
  }

  /** The same as `addBusy`, for a large load that is probably repeated. */
  count(load: Load, amount: number): void {
    this.uncounted.set(load, (this.uncounted.get(load) ?? 0) + amount);
    if (this.uncounted.size > MIN_HISTORY) this.countAll();
  }

  /** s, by link, without what is still to be sent at `time`. */
  busyUntil(time: number): Float64Array {
    this.countAll();
    const busy = this.busy.slice(0, this.streamOf(0));
    if (this.isIdleFrom(time)) return busy;
    this.enterDeferred(time);
    return busy.map((total, link) => Math.max(0, total - secondsOf(this.profiles[link]?.busyAfter(time) ?? 0)));
  }

  private extend(end: number, owner: object | undefined): void {
    if (owner !== this.owner) this.endOfOthers = this.end;
    this.owner = owner;
    if (end > this.end) this.end = end;
  }

  addBusy({ links, busy }: Load, amount: number): void {
    for (let i = 0; i < links.length; i++) this.busy[links[i]] += amount * busy[i];
  }

  private countAll(): void {
    for (const [load, amount] of this.uncounted) this.addBusy(load, amount);
    this.uncounted.clear();
  }

  private enter({ from, to, load: { links, busy }, rate }: Piece): void {
    for (let i = 0; i < links.length; i++) {
      const profile = this.profileOf(links[i]);
      profile.add(from, to, rate * busy[i]);
      const { length } = profile.times;
      if (length <= 2 * profile.nKept + MIN_HISTORY) continue;
      const needed = profile.segmentAt(this.horizon(length));
      profile.discardBefore(Math.max(needed, length - this.maxHistory));
    }
  }

  /** Enters the deferred bookings that last beyond `time`. */
  private enterDeferred(time: number): void {
    const limit = time + toleranceAt(time);
    if (this.deferredEnd <= limit) return;
    for (const { end, pieces } of this.deferred) if (end > limit) for (const piece of pieces()) this.enter(piece);
    this.deferred = this.deferred.filter(({ end }) => end <= limit);
    this.deferredEnd = this.deferred.reduce((last, { end }) => Math.max(last, end), -Infinity);
  }

  private discardDeferred(): void {
    const { deferred } = this;
    const horizon = this.horizon(this.addedWeight);
    let count = 0;
    for (
      ;
      count < deferred.length && (deferred[count].end <= horizon || deferred.length - count > this.maxHistory);
      count++
    ) {
      // One that is only too old may still matter to its own links.
      if (deferred[count].end <= horizon) this.knownFrom = Math.max(this.knownFrom, deferred[count].end);
      else for (const piece of deferred[count].pieces()) this.enter(piece);
    }
    deferred.splice(0, count);
    this.addedWeight = 0;
  }

  /** It takes a pass over the workers, so it is only updated after a similar amount of other `work`. */
  private horizon(work: number): number {
    this.workSinceHorizon += work;
    if (this.horizons.length > 0 && 16 * this.workSinceHorizon >= this.nWorkers) {
      this.lastHorizon = this.horizons.reduce((earliest, horizon) => Math.min(earliest, horizon()), Infinity);
      this.workSinceHorizon = 0;
    }
    return this.lastHorizon;
  }
}
