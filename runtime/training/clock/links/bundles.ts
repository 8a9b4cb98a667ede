/**
 * Bundles of flows that cross the same contended links, and their max-min fair rates. A link that carries only a few
 * flows of a call is not part of any bundle: it gives each of them a cap, its equal share. Times are in ticks.
 */
import type { Load } from '../../../api/traffic.ts';
import { MinHeap } from './min-heap.ts';
import { UTILIZATION_TOLERANCE } from './profile.ts';
import { RateHistory, type SharedBooking, type Span } from './shared-booking.ts';

export interface SharedLink {
  readonly id: number;
  /** The last call that has used it. The other fields belong to that call. */
  call: object | undefined;
  flows: Flow[];
  /** Whether it has few enough flows to act through their caps, and whether it does so now. */
  hasFewFlows: boolean;
  isCap: boolean;
  /** The fraction that earlier calls have left, and when that changes. */
  free: number;
  freeUntil: number;
  /** B/s. With `isCap`, the equal share of its flows. */
  share: number;
  /** B/s. Without `isCap`, the rate at which it is full, or infinite. */
  level: number;
  /** Whether its share must be computed again, and whether it must be checked. */
  isOutdated: boolean;
  isUnchecked: boolean;
  /** For `fillLinks`: the fraction that is not yet assigned, and the s per B of the flows without a rate. */
  unassigned: number;
  demand: number;
  isBottleneck: boolean;
}

export interface Flow {
  readonly booking: SharedBooking;
  load: Load;
  /** One for each link of `load`. */
  links: readonly SharedLink[];
  /** Whether it is sending, or would be if its links were free. */
  isActive: boolean;
  /** B, at the start of `span`. */
  remaining: number;
  span: OpenSpan | undefined;
  /** How often it has changed between its cap and the rate of its bundle at the time `movedAt`. */
  nMoves: number;
  movedAt: number;
}

/** Heaps keep it after it has ended, that is, when it is no longer the `span` of its flow. `rate` is the cap. */
export interface OpenSpan extends Span {
  readonly flow: Flow;
  readonly bundle: Bundle;
  /** The link that gives the cap. */
  readonly capLink: SharedLink | undefined;
  /** `Bundle.sent` at its start. */
  readonly sentBefore: number;
}

/** The first span that has not ended. */
export function firstOpen(heap: MinHeap<OpenSpan>): OpenSpan | undefined {
  for (let span = heap.peek(); span; span = heap.peek()) {
    if (span.flow.span === span) return span;
    heap.pop();
  }
  return undefined;
}

/** Each of its flows runs at `level`, or at its cap if that is lower. */
export class Bundle {
  readonly links: readonly SharedLink[];
  /** s per B, for each of `links`. */
  readonly busy: readonly number[];
  /** B/s */
  level: number;
  /** The virtual clock: the B of a flow that has always run at `level`. A flow ends when it reaches a known value. */
  sent = 0;
  /** When the next flow at `level` ends. */
  nextEnd = Infinity;
  isListed = false;
  nAtLevel = 0;
  nCapped = 0;
  /** B/s, of the capped flows together. */
  cappedRate = 0;
  readonly history = new RateHistory();
  /** The flows at `level` by their ends and by their caps, and the capped flows by their negated caps. */
  readonly byEnd = new MinHeap<OpenSpan>();
  readonly byCap = new MinHeap<OpenSpan>();
  readonly capped = new MinHeap<OpenSpan>();
  private children: Map<SharedLink, Bundle[]> | undefined = undefined;

  constructor(links: readonly SharedLink[], busy: readonly number[]) {
    this.links = links;
    this.busy = busy;
    this.level = links.length > 0 ? 0 : Infinity;
  }

  /** The bundle with one more link. */
  extended(link: SharedLink, busy: number): Bundle {
    this.children ??= new Map();
    const candidates = this.children.get(link) ?? [];
    for (const child of candidates) if (child.busy[this.busy.length] === busy) return child;
    const child = new Bundle([...this.links, link], [...this.busy, busy]);
    this.children.set(link, [...candidates, child]);
    return child;
  }
}

/** Rates that differ by a smaller factor count as equal. */
export const ALMOST = 1 - 1e-12;

export const levelOf = (free: number, demand: number): number => (free < UTILIZATION_TOLERANCE ? 0 : free / demand);

/** Sets the level of each bundle by progressive filling. Capped flows keep their rates. */
export function fillLinks(bundles: readonly Bundle[]): void {
  for (const { links } of bundles) {
    for (const link of links) {
      link.unassigned = link.free;
      link.demand = 0;
      link.level = Infinity;
    }
  }
  let open: Bundle[] = [];
  for (const bundle of bundles) {
    const { links, busy, nAtLevel, cappedRate } = bundle;
    if (nAtLevel > 0) open.push(bundle);
    for (let i = 0; i < links.length; i++) {
      links[i].unassigned -= cappedRate * busy[i];
      links[i].demand += nAtLevel * busy[i];
    }
  }
  while (open.length > 0) open = fillBottlenecks(open);
  for (const bundle of bundles) {
    if (bundle.nAtLevel > 0) continue;
    bundle.level = Infinity;
    for (const { unassigned, level } of bundle.links)
      bundle.level = Math.min(bundle.level, unassigned < -UTILIZATION_TOLERANCE ? 0 : level);
  }
}

/**
 * A link is a bottleneck if none of its bundles has a lower limit elsewhere. Fixes the levels of the bundles of all such
 * links, and returns the other bundles.
 */
function fillBottlenecks(open: readonly Bundle[]): Bundle[] {
  for (const bundle of open) {
    bundle.level = Infinity;
    for (const link of bundle.links) {
      link.level = levelOf(link.unassigned, link.demand);
      link.isBottleneck = true;
      if (link.level < bundle.level) bundle.level = link.level;
    }
  }
  for (const { links, level } of open) {
    for (const link of links) if (level < link.level * ALMOST) link.isBottleneck = false;
  }
  const rest: Bundle[] = [];
  for (const bundle of open) {
    const { links, busy, level, nAtLevel } = bundle;
    if (level === Infinity) continue;
    let isFixed = false;
    for (const link of links) {
      if (link.isBottleneck) isFixed = true;
      else link.level = Infinity;
    }
    if (!isFixed) rest.push(bundle);
    for (let i = 0; isFixed && i < links.length; i++) {
      links[i].unassigned -= nAtLevel * level * busy[i];
      links[i].demand -= nAtLevel * busy[i];
    }
  }
  return rest;
}
