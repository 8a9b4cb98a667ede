/**
 * Priority queue of events in typed arrays. An event is a time and a transfer whose head arrives then; a transfer has at most one event at
 * a time. Ties are ordered by (step, transfer), which is the order of transfer numbers.
 *
 * Consists of a binary heap and a list for events that are added in order. On regular networks, nearly all events are added in order and do
 * not need the heap.
 */
import { enlarged } from '../base/numbers/enlarged.ts';

interface Events {
  times: Float64Array;
  transfers: Int32Array;
}

const NO_TIMES = new Float64Array(0);
const NO_TRANSFERS = new Int32Array(0);

/** The arrays are doubled when they are full. */
export class EventQueue {
  /** V8 discards optimized code if a collection finds no instance of its class. */
  static readonly sample = new EventQueue();
  private readonly heap = newEvents(256);
  private heapSize = 0;
  /** Events in order: `first .. end-1`. */
  private readonly sorted = newEvents(256);
  private first = 0;
  private end = 0;
  private popped = Number.NaN;

  isEmpty(): boolean {
    return this.heapSize === 0 && this.first === this.end;
  }

  push(time: number, transfer: number): void {
    const { heap, sorted } = this;
    if (this.first === this.end) {
      this.first = 0;
      this.end = 0;
    } else if (precedes(time, transfer, sorted, this.end - 1)) {
      if (this.heapSize === heap.times.length) grow(heap);
      siftUp(heap, this.heapSize++, time, transfer);
      return;
    }
    if (this.end === sorted.times.length) this.makeRoom();
    sorted.times[this.end] = time;
    sorted.transfers[this.end++] = transfer;
  }

  /** Removes the first event and returns its transfer. The queue must not be empty. */
  pop(): number {
    const { heap, sorted } = this;
    if (!this.heapIsNext()) {
      this.popped = sorted.times[this.first];
      return sorted.transfers[this.first++];
    }
    this.popped = heap.times[0];
    const transfer = heap.transfers[0];
    const size = --this.heapSize;
    siftDown(heap, size, heap.times[size], heap.transfers[size]);
    return transfer;
  }

  /** Time of the last event that `pop` removed. */
  now(): number {
    return this.popped;
  }

  /** Time of the next event. The queue must not be empty. */
  nextTime(): number {
    return this.heapIsNext() ? this.heap.times[0] : this.sorted.times[this.first];
  }

  private heapIsNext(): boolean {
    const { heap, first } = this;
    return this.heapSize > 0 && (first === this.end || precedes(heap.times[0], heap.transfers[0], this.sorted, first));
  }

  /** The free space at the front is reused when it is half of the array, so that moving takes constant time on average. */
  private makeRoom(): void {
    const { sorted, first, end } = this;
    if (first < end / 2) {
      grow(sorted);
      return;
    }
    sorted.times.copyWithin(0, first, end);
    sorted.transfers.copyWithin(0, first, end);
    this.end -= first;
    this.first = 0;
  }
}

function newEvents(capacity: number): Events {
  const events = { times: NO_TIMES, transfers: NO_TRANSFERS };
  // V8 would otherwise treat the fields as constants, and discard all code that reads them when a queue first grows.
  events.times = new Float64Array(capacity);
  events.transfers = new Int32Array(capacity);
  return events;
}

function grow(events: Events): void {
  events.times = enlarged(events.times);
  events.transfers = enlarged(events.transfers);
}

/** Whether the event (time, transfer) comes before the event at index i. */
function precedes(time: number, transfer: number, events: Events, i: number): boolean {
  return time < events.times[i] || (time === events.times[i] && transfer < events.transfers[i]);
}

/** Inserts an event at the free position at the end of the heap. */
function siftUp({ times, transfers }: Events, hole: number, time: number, transfer: number): void {
  while (hole > 0) {
    const parent = (hole - 1) >> 1;
    if (times[parent] < time || (times[parent] === time && transfers[parent] < transfer)) break;
    times[hole] = times[parent];
    transfers[hole] = transfers[parent];
    hole = parent;
  }
  times[hole] = time;
  transfers[hole] = transfer;
}

/** Inserts an event at the free position at the top of a heap with `size` positions. */
function siftDown(heap: Events, size: number, time: number, transfer: number): void {
  const { times, transfers } = heap;
  let hole = 0;
  // The event was the last one and belongs near the end, so the hole goes all the way down without comparing it.
  for (let child = 1; child < size; child = 2 * hole + 1) {
    if (child + 1 < size) {
      const left = times[child];
      const right = times[child + 1];
      child += left === right ? +(transfers[child + 1] < transfers[child]) : +(right < left);
    }
    times[hole] = times[child];
    transfers[hole] = transfers[child];
    hole = child;
  }
  siftUp(heap, hole, time, transfer);
}
