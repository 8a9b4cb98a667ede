/** A binary heap of items with numeric keys. */

export class MinHeap<T> {
  private readonly keys: number[] = [];
  private readonly items: T[] = [];

  /** Infinite if the heap is empty. */
  minKey(): number {
    return this.keys.length > 0 ? this.keys[0] : Infinity;
  }

  peek(): T | undefined {
    return this.items.length > 0 ? this.items[0] : undefined;
  }

  push(key: number, item: T): void {
    const { keys, items } = this;
    let index = keys.length;
    while (index > 0 && keys[(index - 1) >> 1] > key) {
      const parent = (index - 1) >> 1;
      keys[index] = keys[parent];
      items[index] = items[parent];
      index = parent;
    }
    keys[index] = key;
    items[index] = item;
  }

  /** The heap must not be empty. */
  pop(): T {
    const { keys, items } = this;
    const first = items[0];
    const key = keys.pop() as number;
    const item = items.pop() as T;
    if (keys.length === 0) return first;
    let index = 0;
    for (let child = 1; child < keys.length; child = 2 * index + 1) {
      if (child + 1 < keys.length && keys[child + 1] < keys[child]) child++;
      if (keys[child] >= key) break;
      keys[index] = keys[child];
      items[index] = items[child];
      index = child;
    }
    keys[index] = key;
    items[index] = item;
    return first;
  }
}
