/**
 * Delay lines: items leave a line in the order in which they entered. All links with the same delay share one line, and
 * the items of one cycle form a batch with one arrival time.
 */
import { enlarged } from '../../../base/numbers/enlarged.ts';

export class DelayLine {
  /** `items[first .. end-1]` are on the line. */
  items = new Int32Array(16);
  first = 0;
  private end = 0;
  /** The end of the last batch. */
  private sealed = 0;
  /** The arrival time and the size of each batch, from the index `batch` on. */
  private readonly batches: number[] = [];
  private batch = 0;
  private readonly delays: readonly number[];

  /** The delay is the sum of `delays`, in cycles. */
  constructor(delays: readonly number[]) {
    this.delays = delays;
  }

  add(item: number): void {
    if (this.end === this.items.length) this.makeRoom();
    this.items[this.end++] = item;
  }

  /** Ends the batch of cycle `now`. */
  seal(now: number): void {
    if (this.end === this.sealed) return;
    const arrival = this.delays.reduce((time, delay) => time + delay, now);
    this.batches.push(arrival, this.end - this.sealed);
    this.sealed = this.end;
  }

  /** `Infinity` if the line is empty. */
  nextTime(): number {
    return this.batch < this.batches.length ? this.batches[this.batch] : Number.POSITIVE_INFINITY;
  }

  /** Removes the items that have arrived by `now`, and returns their first index. They end at the new `first`. */
  removeArrived(now: number): number {
    const { first } = this;
    for (; this.nextTime() <= now; this.batch += 2) this.first += this.batches[this.batch + 1] | 0;
    return first;
  }

  private makeRoom(): void {
    const { first } = this;
    this.items.copyWithin(0, first);
    this.first = 0;
    this.end -= first;
    this.sealed -= first;
    this.batches.splice(0, this.batch);
    this.batch = 0;
    if (this.end > first) this.items = enlarged(this.items);
  }
}

/** One line for each distinct delay. */
export class DelayLines {
  readonly all: DelayLine[] = [];
  private readonly byDelay = new Map<string, DelayLine>();

  withDelay(...delays: readonly number[]): DelayLine {
    const known = this.byDelay.get(delays.join());
    if (known) return known;
    const line = new DelayLine(delays);
    this.byDelay.set(delays.join(), line);
    this.all.push(line);
    return line;
  }

  seal(now: number): void {
    for (const line of this.all) line.seal(now);
  }

  nextTime(): number {
    return this.all.reduce((time, line) => Math.min(time, line.nextTime()), Number.POSITIVE_INFINITY);
  }
}
