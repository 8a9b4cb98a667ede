/**
 * Books one transfer as a fluid: it uses all its links at the same time, as fast as their free bandwidth allows. Times
 * are in ticks.
 */
import type { Load, Transfer } from '../../../api/traffic.ts';
import { secondsOf, ticksOf, toleranceAt } from '../ticks.ts';
import type { Occupancy, Piece } from './occupancy.ts';

export interface Booking {
  readonly pieces: Piece[];
  /** When its first and its last byte are sent; infinite if that never happens. */
  readonly begin: number;
  readonly end: number;
  /** Releases the links from `time` on, and returns the amount that has been sent until then. */
  cancel(occupancy: Occupancy, time: number): number;
}

class SingleBooking implements Booking {
  readonly pieces: Piece[];
  readonly begin: number;
  readonly end: number;

  constructor(pieces: Piece[], end: number) {
    this.pieces = pieces;
    this.begin = pieces.length > 0 ? pieces[0].from : end;
    this.end = end;
  }

  cancel(occupancy: Occupancy, time: number): number {
    occupancy.cancel(this.pieces, time);
    return amountOf(this.pieces);
  }
}

export const amountOf = (pieces: readonly Piece[]): number => pieces.reduce((sum, { amount }) => sum + amount, 0);

export const bookTransfer: typeof planTransfer = (occupancy, transfer, amount, start, minTimeIn) => {
  const booking = planTransfer(occupancy, transfer, amount, start, minTimeIn);
  occupancy.book(booking.pieces);
  return booking;
};

/** Books nothing. `amount`: multiples of the load. `minTimeIn` limits the rate, in s per load and by phase. */
export function planTransfer(
  occupancy: Occupancy,
  transfer: Transfer,
  amount: number,
  start: number,
  minTimeIn?: (phase: number) => number,
): Booking {
  const pieces: Piece[] = [];
  if (amount === 0 || start === Infinity) return new SingleBooking(pieces, start);
  let phase = occupancy.phaseAt(start);
  let now = occupancy.open(start, transfer.loadIn(phase));
  let remaining = amount;
  while (remaining > 0 && now < Infinity) {
    while (occupancy.endOfPhase(phase) <= now) occupancy.open(now, transfer.loadIn(++phase));
    const load = transfer.loadIn(phase);
    const { links, busy } = load;
    let time = minTimeIn ? minTimeIn(phase) : load.time;
    if (time === 0) break;
    let until = Infinity;
    let blockedUntil = -Infinity;
    for (let i = 0; i < links.length; i++) {
      const profile = occupancy.profileOf(links[i]);
      const segment = profile.segmentAt(now);
      const used = profile.used[segment];
      until = Math.min(until, profile.endOf(segment));
      if (used === 1) blockedUntil = Math.max(blockedUntil, profile.endOf(segment));
      if (used > 0) time = Math.max(time, busy[i] / (1 - used));
    }
    until = Math.min(Math.max(until, blockedUntil), occupancy.endOfPhase(phase));
    if (time < Infinity) {
      const end = now + ticksOf(remaining * time);
      const isLast = end <= until + toleranceAt(end);
      const sent = isLast ? remaining : secondsOf(until - now) / time;
      if (isLast) until = end;
      appendPiece(pieces, now, until, load, 1 / time, sent);
      remaining -= sent;
    }
    now = until;
  }
  return new SingleBooking(pieces, now);
}

/** Extends the last piece if the transfer continues at its rate. */
function appendPiece(pieces: Piece[], from: number, to: number, load: Load, rate: number, amount: number): void {
  const last = pieces.length > 0 ? pieces[pieces.length - 1] : undefined;
  if (last?.to === from && last.load === load && Math.abs(last.rate - rate) <= 1e-12 * rate) {
    last.to = to;
    last.amount += amount;
  } else pieces.push({ from, to, load, rate, amount });
}
