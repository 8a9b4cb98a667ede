/** The utilization of one link over time: a step function between 0 and 1. Times are in ticks. */

/** Utilizations that differ by less count as equal, so that equal shares add up to exactly 1. */
export const UTILIZATION_TOLERANCE = 1e-10;

export class Profile {
  /** Segment i has the utilization `used[i]` from `times[i]` on. The last one is idle, and lasts forever. */
  readonly times: number[] = [-Infinity];
  readonly used: number[] = [0];
  /** Earlier times have been discarded, and count as fully used. */
  knownFrom = -Infinity;
  /** The number of segments after the last call of `discardBefore`. */
  nKept = 0;

  segmentAt(time: number): number {
    const { times } = this;
    let high = times.length - 1;
    if (times[high] <= time) return high;
    let low = 0;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (times[middle] <= time) low = middle;
      else high = middle;
    }
    return low;
  }

  endOf(segment: number): number {
    return segment + 1 < this.times.length ? this.times[segment + 1] : Infinity;
  }

  /** `utilization` is negative to release the link. */
  add(start: number, end: number, utilization: number): void {
    const from = Math.max(start, this.knownFrom);
    if (end <= from) return;
    const { used } = this;
    const first = this.splitAt(from);
    const last = this.splitAt(end);
    for (let i = first; i < last; i++) {
      const sum = used[i] + utilization;
      used[i] = sum > 1 - UTILIZATION_TOLERANCE ? 1 : sum < UTILIZATION_TOLERANCE ? 0 : sum;
    }
    this.mergeAt(last);
    this.mergeAt(first);
  }

  /** The highest utilization in an interval. */
  peak(start: number, end: number): number {
    const { times, used } = this;
    let peak = 0;
    for (let i = this.segmentAt(start); i < times.length && times[i] < end; i++) peak = Math.max(peak, used[i]);
    return peak;
  }

  /** The integral of the utilization from `start` on. */
  busyAfter(start: number): number {
    const { times, used } = this;
    let busy = 0;
    for (let i = this.segmentAt(start); i + 1 < times.length; i++) {
      busy += used[i] * (times[i + 1] - Math.max(start, times[i]));
    }
    return busy;
  }

  discardBefore(segment: number): void {
    if (segment > 1) {
      this.knownFrom = this.times[segment];
      this.times.splice(1, segment - 1);
      this.used.splice(0, segment, 1);
    }
    this.nKept = this.times.length;
  }

  /** Returns the segment that then begins at `time`. */
  private splitAt(time: number): number {
    const { times, used } = this;
    const segment = this.segmentAt(time);
    if (times[segment] === time) return segment;
    // Most changes are near the end, where a loop is faster than `splice`.
    for (let i = times.length; i > segment; i--) {
      times[i] = times[i - 1];
      used[i] = used[i - 1];
    }
    times[segment + 1] = time;
    return segment + 1;
  }

  /** Joins a segment to the previous one if they are equal. */
  private mergeAt(segment: number): void {
    const { times, used } = this;
    if (Math.abs(used[segment] - used[segment - 1]) > 4 * Number.EPSILON) return;
    for (let i = segment + 1; i < times.length; i++) {
      times[i - 1] = times[i];
      used[i - 1] = used[i];
    }
    times.pop();
    used.pop();
  }
}
