/**
 * The bookings of messages that share links. Their rates change whenever another message starts or ends, so messages
 * with the same rate refer to one history of it. Pieces are only listed on demand. Times are in ticks.
 */
import { secondsOf } from '../ticks.ts';
import type { Booking } from './book-transfer.ts';
import type { DeferredCall } from './deferred-calls.ts';
import type { Occupancy, Piece } from './occupancy.ts';

type IntervalVisitor = (from: number, to: number, value: number) => void;

/** A step function of time, in B/s. */
export class RateHistory {
  private readonly times: number[] = [];
  private readonly rates: number[] = [];
  /** B, its integral until each of `times`. */
  private readonly amounts: number[] = [];

  /** `amount`: the integral until `time`, which is not before the previous call. */
  set(time: number, rate: number, amount: number): void {
    const last = this.times.length - 1;
    if (last >= 0 && this.times[last] === time) this.rates[last] = rate;
    else if (last < 0 || this.rates[last] !== rate) {
      this.times.push(time);
      this.rates.push(rate);
      this.amounts.push(amount);
    }
  }

  /** Visits the parts of an interval in which the rate is constant and positive. */
  forEach(from: number, to: number, visit: IntervalVisitor): void {
    const { times, rates } = this;
    for (let i = this.indexAt(from); i < times.length && times[i] < to; i++) {
      if (rates[i] > 0) visit(Math.max(from, times[i]), Math.min(to, times[i + 1] ?? to), rates[i]);
    }
  }

  /** The first time from `time` on at which the rate is positive. There must be one. */
  firstActive(time: number): number {
    let i = this.indexAt(time);
    while (this.rates[i] === 0) i++;
    return Math.max(time, this.times[i]);
  }

  amountUntil(time: number): number {
    const i = this.indexAt(time);
    return this.amounts[i] + this.rates[i] * secondsOf(time - this.times[i]);
  }

  private indexAt(time: number): number {
    let low = 0;
    let high = this.times.length;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (this.times[middle] <= time) low = middle;
      else high = middle;
    }
    return low;
  }
}

/** An interval in which a message has the rates of `history`, or else `rate`. */
export interface Span extends Piece {
  readonly history: RateHistory | undefined;
}

function forEachRate({ from, to, rate, history }: Span, after: number, visit: IntervalVisitor): void {
  if (to <= after) return;
  if (history) history.forEach(Math.max(from, after), to, visit);
  else visit(Math.max(from, after), to, rate);
}

const NO_SPANS: Span[] = [];

export class SharedBooking implements Booking {
  begin = Infinity;
  end = Infinity;
  spans = NO_SPANS;
  private readonly call: SharedCall;

  constructor(call: SharedCall) {
    this.call = call;
    call.bookings.push(this);
  }

  add(span: Span): void {
    // Most have a single span, for which `push` would reserve much more memory.
    if (this.spans.length > 0) this.spans.push(span);
    else {
      this.spans = [span];
      this.begin = span.history ? span.history.firstActive(span.from) : span.from;
    }
  }

  get pieces(): Piece[] {
    return this.spans.flatMap((span) => {
      const pieces: Piece[] = [];
      forEachRate(span, -Infinity, (from, to, rate) =>
        pieces.push({ from, to, load: span.load, rate, amount: rate * secondsOf(to - from) }),
      );
      // Times are rounded, but the sum of the bytes is exact.
      const last = pieces.at(-1);
      if (last) last.amount += pieces.reduce((rest, { amount }) => rest - amount, span.amount);
      return pieces;
    });
  }

  cancel(occupancy: Occupancy, time: number): number {
    const { spans } = this;
    for (let span = spans.at(-1); span && span.to > time; span = spans.at(-1)) {
      const { from, rate, history } = span;
      this.call.release(occupancy, span, time);
      let sent = 0;
      if (from >= time) spans.pop();
      else sent = history ? history.amountUntil(time) - history.amountUntil(from) : rate * secondsOf(time - from);
      occupancy.addBusy(span.load, sent - span.amount);
      span.amount = sent;
      span.to = time;
    }
    return spans.reduce((sum, { amount }) => sum + amount, 0);
  }
}

/** From this time on, a sum is larger by `change`. */
type Step = readonly [time: number, change: number];

function forEachSum(steps: Step[], visit: IntervalVisitor): void {
  steps.sort((a, b) => a[0] - b[0]);
  let sum = 0;
  for (let i = 0; i + 1 < steps.length; i++) {
    sum += steps[i][1];
    if (steps[i + 1][0] > steps[i][0]) visit(steps[i][0], steps[i + 1][0], sum);
  }
}

/** The bookings of one call. A link is only entered into the record if another transfer may meet them there. */
export class SharedCall implements DeferredCall {
  readonly bookings: SharedBooking[] = [];
  end = Infinity;
  private entered: Set<number> | undefined = undefined;
  private byLink: Map<number, Span[]> | undefined = undefined;

  raiseEnds(ends: Float64Array): void {
    const { entered } = this;
    this.end = -Infinity;
    for (const { spans } of this.bookings) {
      for (const { to, load } of spans) {
        if (to > this.end) this.end = to;
        for (const link of load.links) if (to > ends[link] && !entered?.has(link)) ends[link] = to;
      }
    }
  }

  /** The messages with the same history are summed first, which avoids visiting that history once for each. */
  enter(occupancy: Occupancy, link: number): void {
    this.entered ??= new Set();
    if (this.entered.has(link)) return;
    this.entered.add(link);
    const total: Step[] = [];
    const weights = new Map<RateHistory, Step[]>();
    const add: IntervalVisitor = (from, to, utilization) => total.push([from, utilization], [to, -utilization]);
    for (const { from, to, load, rate, history } of this.spansByLink().get(link) ?? []) {
      if (to <= from) continue;
      const busy = load.busy[load.links.indexOf(link)];
      if (history) {
        const steps = weights.get(history) ?? [];
        steps.push([from, busy], [to, -busy]);
        weights.set(history, steps);
      } else add(from, to, rate * busy);
    }
    for (const [history, steps] of weights) {
      forEachSum(steps, (start, end, busy) =>
        history.forEach(start, end, (from, to, rate) => add(from, to, rate * busy)),
      );
    }
    forEachSum(total, (from, to, utilization) => occupancy.use(link, from, to, utilization));
  }

  enterAll(occupancy: Occupancy): void {
    for (const link of this.spansByLink().keys()) this.enter(occupancy, link);
  }

  /** One of its spans is about to be cut at `time`. */
  release(occupancy: Occupancy, span: Span, time: number): void {
    const { links, busy } = span.load;
    for (let i = 0; this.entered && i < links.length; i++) {
      if (this.entered.has(links[i]))
        forEachRate(span, time, (from, to, rate) => occupancy.use(links[i], from, to, -rate * busy[i]));
    }
    occupancy.deferredCalls.invalidate();
  }

  private spansByLink(): Map<number, Span[]> {
    if (this.byLink) return this.byLink;
    this.byLink = new Map();
    for (const { spans } of this.bookings) {
      for (const span of spans) {
        for (const link of span.load.links) {
          const known = this.byLink.get(link);
          if (known) known.push(span);
          else this.byLink.set(link, [span]);
        }
      }
    }
    return this.byLink;
  }
}
