/**
 * Calls whose messages have shared links fairly. Their rates change so often that entering them into the record of
 * occupancy would take quadratic time, and a barrier often follows, so that nothing else meets them. Times are in ticks.
 */
import { toleranceAt } from '../ticks.ts';
import type { Occupancy } from './occupancy.ts';

export interface DeferredCall {
  /** Of its last message, as of the last `raiseEnds`. */
  readonly end: number;
  /** `ends`: by link, until when messages that have not been entered use it. */
  raiseEnds(ends: Float64Array): void;
  /** These call `Occupancy.use`, at most once for each link. */
  enter(occupancy: Occupancy, link: number): void;
  enterAll(occupancy: Occupancy): void;
}

/** Older calls are entered, although no transfer has met them. It matters if workers drift apart without bound. */
const MAX_CALLS = 16;

export class DeferredCalls {
  /** Calls that end until then have been discarded. */
  knownFrom = -Infinity;
  private readonly occupancy: Occupancy;
  private readonly calls: DeferredCall[] = [];
  /** By link: no call uses it later. Allocated with the first call. */
  private ends = new Float64Array(0);
  private areEndsOutdated = false;

  constructor(occupancy: Occupancy) {
    this.occupancy = occupancy;
  }

  /** No transfer will start before `horizon`. */
  add(call: DeferredCall, horizon: number): void {
    const { calls, occupancy } = this;
    if (this.ends.length === 0) this.ends = new Float64Array(occupancy.busy.length).fill(-Infinity);
    while (calls.length > 0 && (calls[0].end <= horizon || calls.length >= MAX_CALLS)) {
      const oldest = calls.shift() as DeferredCall;
      if (oldest.end <= horizon) this.knownFrom = Math.max(this.knownFrom, oldest.end);
      else oldest.enterAll(occupancy);
    }
    calls.push(call);
    call.raiseEnds(this.ends);
  }

  /** Must be called when a message has been cut short. */
  invalidate(): void {
    this.areEndsOutdated = true;
  }

  /** Enters what the calls use of a link, if that lasts beyond `time`. */
  enter(link: number, time: number): void {
    const { calls, ends } = this;
    if (link >= ends.length || ends[link] <= time) return;
    if (this.areEndsOutdated) {
      ends.fill(-Infinity);
      for (const call of calls) call.raiseEnds(ends);
      this.areEndsOutdated = false;
    }
    const limit = time + toleranceAt(time);
    if (ends[link] <= limit) return;
    ends[link] = -Infinity;
    for (const call of calls) {
      if (call.end > limit) call.enter(this.occupancy, link);
      else ends[link] = Math.max(ends[link], call.end);
    }
  }
}
