/**
 * A ring buffer of the last `depth + 1` iterates, for delayed gradients. Before the start the history is constant, x[-i] = x[0], as delayed
 * methods assume.
 */
import { isOnDevice, newVector } from '../../../api/device/vectors.ts';
import type { State } from '../../../api/method.ts';

export interface History {
  readonly state: State;
  /** The rows of the buffer, their number, and the index of the newest one (-1 at the start). For loops that access the buffer directly. */
  readonly past: Float64Array;
  readonly rows: readonly Float64Array[];
  readonly newest: Float64Array;
  /** Appends x[k] for the next k, from 0. The first call fills the whole buffer. */
  push(x: Float64Array): void;
  /** Returns x[k - delay], where x[k] is the newest iterate. `delay` is at most `depth`. */
  at(delay: number): Float64Array;
}

/** `depth` is an integer from 0. `past` is the storage for the buffer. */
export function createHistory(
  dimension: number,
  depth: number,
  past: Float64Array = newVector((depth + 1) * dimension),
): History {
  const rows = Array.from({ length: depth + 1 }, (_, i) => past.subarray(i * dimension, (i + 1) * dimension));
  const newest = Float64Array.of(-1);
  return {
    state: { past, newest },
    past,
    rows,
    newest,
    push(x) {
      // An integer avoids a conversion at every access.
      const last = newest[0] | 0;
      if (last === -1) for (const row of rows) row.set(x);
      const place = last === depth ? 0 : last + 1;
      newest[0] = place;
      const row = rows[place];
      // For short vectors a loop is much faster than a call of `set`.
      if (isOnDevice(row)) row.set(x);
      else for (let i = 0; i < dimension; i++) row[i] = x[i];
    },
    at(delay) {
      const place = (newest[0] | 0) - delay;
      return rows[place < 0 ? place + depth + 1 : place];
    },
  };
}
