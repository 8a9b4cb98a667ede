/**
 * A binary heap with one time per item, which can be changed. Hashes leave few events of the same time to group. If most
 * of many times change at once, they will soon change again, so only the earliest are put back into the heap.
 */
import { enlarged } from '../../base/numbers/enlarged.ts';

const MANY_CHANGES = 1024;
/** The horizon is the earliest time among this many items. */
const SAMPLES = 128;

export class Deadlines {
  /** Per item; NaN if it has no time. The heap has all items up to the `horizon`, and no others. */
  private timeOf = new Float64Array(0);
  private horizon = Number.POSITIVE_INFINITY;
  private nItems = 0;
  private times = new Float64Array(0);
  private items = new Int32Array(0);
  /** Per item: its place in the heap, plus 1; 0 if it is not there. */
  private places = new Int32Array(0);
  private size = 0;

  /** Infinite without items. */
  earliest(): number {
    if (this.size === 0 && this.horizon < Number.POSITIVE_INFINITY) this.refill();
    return this.size > 0 ? this.times[0] : Number.POSITIVE_INFINITY;
  }

  /** The item with the earliest time. There must be one, and `earliest` must have been called. */
  first(): number {
    return this.items[0];
  }

  set(item: number, time: number): void {
    while (item >= this.places.length) {
      this.timeOf = enlarged(this.timeOf).fill(Number.NaN, this.places.length);
      this.times = enlarged(this.times);
      this.items = enlarged(this.items);
      this.places = enlarged(this.places);
    }
    this.nItems = Math.max(this.nItems, item + 1);
    this.change(item, time);
  }

  /** Announces this many calls of `change`. */
  beginChanges(count: number): void {
    if (count < MANY_CHANGES || 8 * count < this.nItems) return;
    while (this.size > 0) this.places[this.items[--this.size]] = 0;
    this.horizon = Number.NEGATIVE_INFINITY;
  }

  /** For an item that has been set. */
  change(item: number, time: number): void {
    this.timeOf[item] = time;
    if (time <= this.horizon) this.sift(this.places[item] > 0 ? this.places[item] - 1 : this.size++, item, time);
    else if (this.size > 0 && this.places[item] > 0) this.removeFromHeap(item);
  }

  remove(item: number): void {
    this.change(item, Number.NaN);
  }

  private refill(): void {
    const { timeOf, nItems } = this;
    let horizon = Number.POSITIVE_INFINITY;
    for (let item = 0; item < nItems; item += Math.ceil(nItems / SAMPLES))
      if (timeOf[item] < horizon) horizon = timeOf[item];
    this.horizon = horizon;
    for (let item = 0; item < nItems; item++) if (timeOf[item] <= horizon) this.sift(this.size++, item, timeOf[item]);
  }

  private removeFromHeap(item: number): void {
    const hole = this.places[item] - 1;
    const last = --this.size;
    this.places[item] = 0;
    if (hole < last) this.sift(hole, this.items[last], this.times[last]);
  }

  private sift(hole: number, item: number, time: number): void {
    const { times, items, places, size } = this;
    for (;;) {
      let next = (hole - 1) >> 1;
      if (hole === 0 || times[next] <= time) {
        next = 2 * hole + 1;
        if (next + 1 < size && times[next + 1] < times[next]) next++;
        if (next >= size || times[next] >= time) break;
      }
      times[hole] = times[next];
      items[hole] = items[next];
      places[items[hole]] = hole + 1;
      hole = next;
    }
    times[hole] = time;
    items[hole] = item;
    places[item] = hole + 1;
  }
}
