/**
 * Books the messages of one call, which share the free bandwidth of their links with max-min fair rates. Unlike in the
 * flow engine, that bandwidth changes with every earlier booking. Times are in ticks.
 */
import type { Load, Transfer } from '../../../api/traffic.ts';
import type { Booking } from './book-transfer.ts';
import type { Flow, SharedLink } from './bundles.ts';
import { FairRates } from './fair-rates.ts';
import { MinHeap } from './min-heap.ts';
import type { Occupancy } from './occupancy.ts';
import { SharedBooking, SharedCall } from './shared-booking.ts';
import { type Sizes, sizeAt } from './sizes.ts';

/** A link with more flows never acts through caps, because each of its events would change all of them. */
const MAX_CAPPED_FLOWS = 32;

/** By id. They are reused, because most calls have the same links. */
const knownLinks = new WeakMap<Occupancy, SharedLink[]>();

/** All messages must have a positive size and at least one link. */
export function bookFairly(
  occupancy: Occupancy,
  transfers: readonly Transfer[],
  sizes: Sizes,
  starts: readonly number[],
): readonly Booking[] {
  const call = new SharedCall();
  const known = knownLinks.get(occupancy) ?? new Array<SharedLink>(occupancy.busy.length);
  knownLinks.set(occupancy, known);
  const flows: Flow[] = [];
  const begins: number[] = [];
  for (let k = 0; k < transfers.length; k++) {
    const load = transfers[k].loadIn(occupancy.phaseAt(starts[k]));
    const flow = newFlow(call, load, sizeAt(sizes, k));
    begins.push(occupancy.open(starts[k], load));
    flow.links = linksOf(flow, known, call);
    flows.push(flow);
  }
  const maxCapped = Math.min(MAX_CAPPED_FLOWS, Math.sqrt(flows.length));
  for (const { links } of flows) {
    for (const link of links) {
      link.hasFewFlows = link.flows.length <= maxCapped;
      link.isCap = link.hasFewFlows;
    }
  }

  const rates = new FairRates();
  const waiting = new MinHeap<number>();
  for (let k = 0; k < begins.length; k++) waiting.push(begins[k], k);
  /** Links by the time at which their free bandwidth changes. */
  const changing = new MinHeap<SharedLink>();
  let now = waiting.minKey();
  let phase = occupancy.phaseAt(now);

  function readFree(link: SharedLink): void {
    const profile = occupancy.profileOf(link.id);
    const segment = profile.segmentAt(now);
    link.free = 1 - profile.used[segment];
    link.freeUntil = profile.endOf(segment);
    if (link.freeUntil < Infinity) changing.push(link.freeUntil, link);
    rates.invalidate(link);
  }
  /** During an outage, the flow stays inactive until the next phase. */
  function start(k: number): void {
    const flow = flows[k];
    const load = transfers[k].loadIn(phase);
    if (load !== flow.load) {
      occupancy.open(now, load);
      flow.load = load;
      flow.links = linksOf(flow, known, call);
    }
    if (load.time === Infinity) return;
    for (const link of flow.links) if (link.freeUntil <= now) readFree(link);
    rates.start(flow);
  }

  while (now < Infinity) {
    if (occupancy.endOfPhase(phase) <= now) {
      while (occupancy.endOfPhase(phase) <= now) phase++;
      for (const [k, flow] of flows.entries()) {
        if (flow.isActive) rates.stop(flow);
        if (begins[k] < now && flow.booking.end === Infinity) start(k);
      }
    }
    while (waiting.minKey() <= now) start(waiting.pop());
    while (changing.minKey() <= now) {
      const link = changing.pop();
      if (link.freeUntil <= now && link.flows.some(({ isActive }) => isActive)) readFree(link);
    }
    const until = Math.min(rates.assign(now), waiting.minKey(), changing.minKey(), occupancy.endOfPhase(phase));
    if (until < Infinity) rates.advance(until);
    now = until;
  }

  for (const flow of flows) {
    if (flow.isActive) rates.stop(flow);
    for (const { load, amount } of flow.booking.spans) occupancy.addBusy(load, amount);
  }
  occupancy.deferCall(call, flows.length);
  return call.bookings;
}

/** The links of the flow's current load. A link that it has used in an earlier phase lists it only once. */
function linksOf(flow: Flow, known: SharedLink[], call: SharedCall): readonly SharedLink[] {
  const ids = flow.load.links;
  const isFirstRoute = flow.links === NO_LINKS;
  const links = new Array<SharedLink>(ids.length);
  for (let i = 0; i < ids.length; i++) {
    known[ids[i]] ??= newLink(ids[i]);
    const link = known[ids[i]];
    if (link.call !== call) {
      link.call = call;
      link.flows = [flow];
      link.hasFewFlows = false;
      link.isCap = false;
      link.freeUntil = -Infinity;
      link.isOutdated = false;
      link.isUnchecked = false;
    } else if (isFirstRoute || !link.flows.includes(flow)) link.flows.push(flow);
    links[i] = link;
  }
  return links;
}

const NO_LINKS: readonly SharedLink[] = [];

const newFlow = (call: SharedCall, load: Load, size: number): Flow => ({
  booking: new SharedBooking(call),
  load,
  links: NO_LINKS,
  isActive: false,
  remaining: size,
  span: undefined,
  nMoves: 0,
  movedAt: -Infinity,
});

const newLink = (id: number): SharedLink => ({
  id,
  call: undefined,
  flows: [],
  hasFewFlows: false,
  isCap: false,
  share: Infinity,
  free: 1,
  freeUntil: -Infinity,
  level: Infinity,
  isOutdated: false,
  isUnchecked: false,
  unassigned: 0,
  demand: 0,
  isBottleneck: false,
});
