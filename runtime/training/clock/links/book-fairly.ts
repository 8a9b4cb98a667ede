/**
 * Books the messages of one call, which share the free bandwidth of their links with max-min fair rates. Unlike in the
 * flow engine, that bandwidth changes with every earlier booking. Times are in ticks.
 */
import type { Load, Transfer } from '../../../api/traffic.ts';
import { secondsOf, ticksOf, toleranceAt } from '../ticks.ts';
import { appendPiece, type Booking } from './book-transfer.ts';
import type { Occupancy, Piece } from './occupancy.ts';
import { type Profile, UTILIZATION_TOLERANCE } from './profile.ts';

interface SharedLink {
  readonly profile: Profile;
  /** The fraction that is not yet assigned. */
  free: number;
  /** The flows without a rate: their number, and the sum of their s per B. */
  nOpen: number;
  demand: number;
  /** B/s, the rate of these flows that would fill it. */
  level: number;
  isBottleneck: boolean;
}

interface Flow {
  readonly pieces: Piece[];
  end: number;
  readonly transfer: Transfer;
  readonly start: number;
  load: Load;
  links: readonly SharedLink[];
  /** B, and B/s. */
  remaining: number;
  rate: number;
}

/** All messages have `size` B, which must be positive, and at least one link. */
export function bookFairly(
  occupancy: Occupancy,
  transfers: readonly Transfer[],
  size: number,
  starts: readonly number[],
): readonly Booking[] {
  const known = new Map<number, SharedLink>();
  function linkOf(id: number): SharedLink {
    let link = known.get(id);
    if (!link) {
      link = { profile: occupancy.profileOf(id), free: 1, nOpen: 0, demand: 0, level: 0, isBottleneck: false };
      known.set(id, link);
    }
    return link;
  }
  const flows = transfers.map((transfer, k): Flow => {
    const load = transfer.loadIn(occupancy.phaseAt(starts[k]));
    const start = occupancy.open(starts[k], load);
    const links = load.links.map(linkOf);
    return { transfer, start, load, links, remaining: size, rate: 0, pieces: [], end: Infinity };
  });
  const waiting = flows.filter(({ start }) => start < Infinity).sort((a, b) => b.start - a.start);
  const nextStart = (): number => waiting.at(-1)?.start ?? Infinity;
  let active: Flow[] = [];
  let now = nextStart();
  let phase = occupancy.phaseAt(now);
  while (now < Infinity) {
    while (nextStart() <= now) active.push(waiting.pop() as Flow);
    for (; occupancy.endOfPhase(phase) <= now; phase++) {
      for (const flow of active) {
        flow.load = flow.transfer.loadIn(phase + 1);
        flow.links = flow.load.links.map(linkOf);
      }
    }
    let until = Math.min(nextStart(), occupancy.endOfPhase(phase), assignRates(active, now));
    let shortest = Infinity;
    for (const { remaining, rate } of active) shortest = Math.min(shortest, remaining / rate);
    until = Math.min(until, now + ticksOf(shortest));
    active = advance(active, now, until);
    now = active.length > 0 ? until : nextStart();
  }
  return flows.map(({ pieces, end }) => {
    // Pieces are many, and a barrier often follows, so that nothing else meets them.
    if (pieces.length > 0)
      occupancy.defer({ end: pieces[pieces.length - 1].to, weight: pieces.length, pieces: () => pieces });
    for (const { load, amount } of pieces) occupancy.addBusy(load, amount);
    return { pieces, begin: pieces[0]?.from ?? end, end };
  });
}

/** Returns the flows that are still active at `until`. */
function advance(flows: readonly Flow[], now: number, until: number): Flow[] {
  const seconds = secondsOf(until - now);
  const withTolerance = seconds + secondsOf(toleranceAt(until));
  return flows.filter((flow) => {
    const { rate, remaining } = flow;
    if (rate === 0) return true;
    const isDone = remaining <= rate * withTolerance;
    const sent = isDone ? remaining : rate * seconds;
    appendPiece(flow.pieces, now, until, flow.load, rate, sent);
    flow.remaining -= sent;
    if (isDone) flow.end = until;
    return !isDone;
  });
}

/** Progressive filling. Returns the time at which the free bandwidth of one of the links changes. */
function assignRates(flows: readonly Flow[], now: number): number {
  let until = Infinity;
  let open: Flow[] = [];
  for (const flow of flows) {
    flow.rate = 0;
    if (flow.load.time === Infinity) continue;
    open.push(flow);
    for (let i = 0; i < flow.links.length; i++) {
      const link = flow.links[i];
      if (link.nOpen++ === 0) {
        const segment = link.profile.segmentAt(now);
        until = Math.min(until, link.profile.endOf(segment));
        link.free = 1 - link.profile.used[segment];
        link.demand = 0;
      }
      link.demand += flow.load.busy[i];
    }
  }
  while (open.length > 0) open = fillBottlenecks(open);
  return until;
}

/**
 * A link is a bottleneck if none of its flows has a lower limit elsewhere. Fixes the rates of the flows of all such
 * links, and returns the other flows.
 */
function fillBottlenecks(open: readonly Flow[]): Flow[] {
  for (const flow of open) {
    flow.rate = Infinity;
    for (const link of flow.links) {
      link.level = link.free < UTILIZATION_TOLERANCE ? 0 : link.free / link.demand;
      link.isBottleneck = true;
      if (link.level < flow.rate) flow.rate = link.level;
    }
  }
  for (const { links, rate } of open) {
    for (const link of links) if (rate < link.level * (1 - 1e-12)) link.isBottleneck = false;
  }
  return open.filter(({ links, load, rate }) => {
    if (!links.some(({ isBottleneck }) => isBottleneck)) return true;
    for (let i = 0; i < links.length; i++) {
      links[i].free -= rate * load.busy[i];
      links[i].demand -= load.busy[i];
      links[i].nOpen--;
    }
    return false;
  });
}
