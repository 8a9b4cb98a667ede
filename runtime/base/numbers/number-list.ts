/** A list of 32-bit integers that grows as needed, and keeps its memory when it is emptied. */
import { enlarged } from './enlarged.ts';
import { sortFew } from './sort-few.ts';

/** Up to this length, sorting by insertion is faster than a call of `sort`. */
const SHORT = 48;
const NO_ITEMS = new Int32Array(0);

export class NumberList {
  /** Valid up to `length`. `add` may replace the array. */
  items: Int32Array;
  length = 0;

  constructor(capacity = 0) {
    this.items = capacity > 0 ? new Int32Array(capacity) : NO_ITEMS;
  }

  add(item: number): void {
    if (this.length === this.items.length) this.items = enlarged(this.items);
    this.items[this.length++] = item;
  }

  /** Lowest first. */
  sort(): void {
    const { items, length } = this;
    let nSorted = 1;
    while (nSorted < length && items[nSorted - 1] <= items[nSorted]) nSorted++;
    if (nSorted >= length) return;
    if (length > SHORT) items.subarray(0, length).sort();
    else sortFew(items, length);
  }
}
