/**
 * Keeps the max-min fair rates of the active flows of a call up to date. An event takes time for each bundle, and for
 * each flow that changes between its cap and the level of its bundle, but none for the other flows. Times are in ticks.
 */
import { secondsOf, ticksOf, toleranceAt } from '../ticks.ts';
import { ALMOST, Bundle, type Flow, fillLinks, firstOpen, levelOf, type OpenSpan, type SharedLink } from './bundles.ts';
import { MinHeap } from './min-heap.ts';

/** With several bottlenecks, moves can form a cycle. A flow that moves more often at one time loses its cap. */
const MAX_MOVES = 8;

/** Whether a dissolved link is no limit, because all its flows are far below their equal shares. */
const hasSlack = ({ hasFewFlows, isCap, level, share, flows }: SharedLink): boolean =>
  hasFewFlows && !isCap && level === Infinity && flows.every(({ span }) => !span || span.bundle.level < share / 2);

export class FairRates {
  private now = 0;
  private readonly root = new Bundle([], []);
  /** Those that have active flows. */
  private readonly bundles: Bundle[] = [];
  private readonly cappedByEnd = new MinHeap<OpenSpan>();
  /** Active flows that may need a new span. */
  private readonly unplaced: Flow[] = [];
  private readonly outdated: SharedLink[] = [];
  private readonly unchecked: SharedLink[] = [];

  start(flow: Flow): void {
    flow.isActive = true;
    this.unplaced.push(flow);
    for (const link of flow.links) this.invalidate(link);
  }

  stop(flow: Flow): void {
    this.endSpan(flow);
    flow.isActive = false;
    for (const link of flow.links) this.restoreCap(link);
  }

  /** Must be called when the free bandwidth of a link has changed. */
  invalidate(link: SharedLink): void {
    if (!link.isCap || link.isOutdated) return;
    link.isOutdated = true;
    this.outdated.push(link);
  }

  /** Sets the rates from `now` on, and returns when the next flow ends. */
  assign(now: number): number {
    this.now = now;
    for (let link = this.outdated.pop(); link; link = this.outdated.pop()) this.updateShare(link);
    do {
      for (let flow = this.unplaced.pop(); flow; flow = this.unplaced.pop()) this.place(flow);
      fillLinks(this.bundles);
    } while (this.applyCaps() || this.liftCaps() || this.dissolveUnequalShares());

    const { bundles } = this;
    firstOpen(this.cappedByEnd);
    let next = this.cappedByEnd.minKey();
    let nKept = 0;
    for (const bundle of bundles) {
      const { level, sent, nAtLevel, byEnd } = bundle;
      bundle.history.set(now, nAtLevel > 0 ? level : 0, sent);
      bundle.nextEnd =
        firstOpen(byEnd) && level > 0 ? now + ticksOf(Math.max(0, byEnd.minKey() - sent) / level) : Infinity;
      next = Math.min(next, bundle.nextEnd);
      bundle.isListed = nAtLevel + bundle.nCapped > 0;
      if (bundle.isListed) bundles[nKept++] = bundle;
      for (const link of bundle.links) if (hasSlack(link)) this.restoreCap(link);
    }
    if (nKept < bundles.length) bundles.length = nKept;
    return next;
  }

  /** Lets the flows run until `time`, which is not after the result of `assign`, and ends those that are complete. */
  advance(time: number): void {
    const seconds = secondsOf(time - this.now);
    const tolerance = toleranceAt(time);
    this.now = time;
    for (const bundle of this.bundles) {
      const { level, byEnd } = bundle;
      if (bundle.nAtLevel === 0 || level === 0) continue;
      bundle.sent = bundle.nextEnd === time ? Math.max(bundle.sent, byEnd.minKey()) : bundle.sent + level * seconds;
      this.finishUntil(byEnd, bundle.sent + level * secondsOf(tolerance));
    }
    this.finishUntil(this.cappedByEnd, time + tolerance);
  }

  private finishUntil(heap: MinHeap<OpenSpan>, key: number): void {
    while (firstOpen(heap) && heap.minKey() <= key) {
      const { flow } = heap.pop();
      this.endSpan(flow, true);
      this.stop(flow);
      flow.booking.end = this.now;
    }
  }

  private updateShare(link: SharedLink): void {
    link.isOutdated = false;
    let demand = 0;
    for (const flow of link.flows) {
      const index = flow.isActive ? flow.links.indexOf(link) : -1;
      if (index < 0) continue;
      demand += flow.load.busy[index];
      if (flow.span) this.unplaced.push(flow);
    }
    link.share = levelOf(link.free, demand);
    this.scheduleCheck(link);
  }

  private scheduleCheck(link: SharedLink): void {
    if (!link.isCap || link.isUnchecked || link.flows.length === 1) return;
    link.isUnchecked = true;
    this.unchecked.push(link);
  }

  /** Finds the bundle and the cap of a flow. */
  private place(flow: Flow): void {
    const { links, load, span } = flow;
    let bundle = this.root;
    let capLink: SharedLink | undefined;
    for (let i = 0; i < links.length; i++) {
      if (!links[i].isCap) bundle = bundle.extended(links[i], load.busy[i]);
      else if (!capLink || links[i].share < capLink.share) capLink = links[i];
    }
    const cap = capLink?.share ?? Infinity;
    if (span?.bundle !== bundle || span.rate !== cap || span.capLink !== capLink)
      this.beginSpan(flow, bundle, capLink, cap < bundle.level);
  }

  private beginSpan(flow: Flow, bundle: Bundle, capLink: SharedLink | undefined, isCapped: boolean): void {
    this.endSpan(flow);
    const { now } = this;
    const { load, remaining } = flow;
    const rate = capLink?.share ?? Infinity;
    const history = isCapped ? undefined : bundle.history;
    const span = { from: now, to: now, load, rate, amount: 0, history, flow, bundle, capLink, sentBefore: bundle.sent };
    flow.span = span;
    if (isCapped) {
      bundle.nCapped++;
      bundle.cappedRate += rate;
      if (bundle !== this.root) bundle.capped.push(-rate, span);
      if (rate > 0) this.cappedByEnd.push(now + ticksOf(remaining / rate), span);
    } else {
      bundle.nAtLevel++;
      bundle.byEnd.push(bundle.sent + remaining, span);
      if (capLink) bundle.byCap.push(rate, span);
    }
    if (!bundle.isListed) this.bundles.push(bundle);
    bundle.isListed = true;
    for (const link of flow.links) this.scheduleCheck(link);
  }

  private endSpan(flow: Flow, isLast = false): void {
    const { span, booking, remaining } = flow;
    if (!span) return;
    const { bundle, history, from, rate } = span;
    flow.span = undefined;
    if (history) bundle.nAtLevel--;
    else bundle.cappedRate = --bundle.nCapped > 0 ? bundle.cappedRate - rate : 0;
    const sent = history ? bundle.sent - span.sentBefore : rate * secondsOf(this.now - from);
    span.to = this.now;
    span.amount = isLast ? remaining : Math.min(remaining, sent);
    if (span.amount === 0) return;
    flow.remaining -= span.amount;
    booking.add(span);
  }

  private move({ flow, bundle, capLink }: OpenSpan, isCapped: boolean): void {
    flow.nMoves = flow.movedAt === this.now ? flow.nMoves + 1 : 1;
    flow.movedAt = this.now;
    this.beginSpan(flow, bundle, capLink, isCapped);
    if (flow.nMoves > MAX_MOVES && capLink) this.dissolve(capLink);
  }

  /** Caps all flows that are too fast for their own links. Returns whether there were any. */
  private applyCaps(): boolean {
    let hasMoved = false;
    for (const { byCap, level } of this.bundles) {
      while (firstOpen(byCap) && byCap.minKey() < level * ALMOST) {
        this.move(byCap.pop(), true);
        hasMoved = true;
      }
    }
    return hasMoved;
  }

  /** Only the fastest capped flow of each bundle returns to its level, because that raises the level for the others. */
  private liftCaps(): boolean {
    let hasMoved = false;
    for (const { capped, level } of this.bundles) {
      if (!firstOpen(capped) || -capped.minKey() * ALMOST <= level) continue;
      this.move(capped.pop(), false);
      hasMoved = true;
    }
    return hasMoved;
  }

  /** Equal shares are not fair if one flow is limited by its share, while another one leaves a part of its own. */
  private dissolveUnequalShares(): boolean {
    for (let link = this.unchecked.pop(); link; link = this.unchecked.pop()) {
      link.isUnchecked = false;
      let isLimiting = false;
      let isFull = true;
      for (const { span, links } of link.flows) {
        if (!span || !links.includes(link)) continue;
        if (span.history || span.rate < link.share * ALMOST) isFull = false;
        else if (span.capLink === link && link.share > 0) isLimiting = true;
      }
      if (isLimiting && !isFull) this.dissolve(link);
    }
    return this.unplaced.length > 0;
  }

  /** Equal shares may be fair again for its flows. The next `assign` checks that. */
  private restoreCap(link: SharedLink): void {
    link.isCap = link.hasFewFlows;
    this.invalidate(link);
  }

  /** The link becomes a part of the bundles of its flows, until one of them ends or it has slack. */
  private dissolve(link: SharedLink): void {
    link.isCap = false;
    for (const flow of link.flows) if (flow.isActive) this.unplaced.push(flow);
  }
}
