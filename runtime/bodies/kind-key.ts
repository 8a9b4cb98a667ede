/** A cache key for a kind that a running body has created. A call such as `ring(4)` gives a new object each time. */
import type { BoundKind } from '../api/descriptor.ts';

const ids = new WeakMap<object, number>();
let nextId = 0;

export const kindKey = (kind: BoundKind): string =>
  JSON.stringify(kind, (key, value) => {
    if (key !== 'descriptor' || !value.params) return value;
    if (!ids.has(value)) ids.set(value, nextId++);
    return ids.get(value);
  });
