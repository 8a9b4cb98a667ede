/** Workers that compute continuously and wait for nobody. Finds the one whose gradient is ready next. */
import type { State } from '../../api/method.ts';
import { createEarliest } from './earliest.ts';
import type { Ledger, Unfinished } from './ledger.ts';

export interface FreeRunning {
  readonly state: State;
  /** Starts the next gradient of the worker that was returned last, and returns the worker that finishes next. */
  next(): number;
  /** The gradients in progress at the latest time of the ledger; `undefined` before the first. */
  unfinished(): Unfinished | undefined;
}

/** `draw` returns the duration of the next gradient of a worker. */
export function createFreeRunning(
  ledger: Ledger,
  draw: (worker: number) => { readonly ticks: number; readonly late: number },
): FreeRunning {
  const { now } = ledger;
  const nWorkers = now.length;
  const events = createEarliest(nWorkers);
  const ticks = new Float64Array(nWorkers);
  const late = new Float64Array(nWorkers);
  /** The worker that was returned last; -1 at the start. */
  const last = new Float64Array(1).fill(-1);
  function begin(worker: number): void {
    const next = draw(worker);
    ticks[worker] = next.ticks;
    late[worker] = next.late;
    events.set(worker, now[worker] + next.ticks + next.late);
  }
  return {
    state: { ...events.state, ticks, late, lastFree: last },
    unfinished() {
      if (last[0] < 0) return undefined;
      const end = ledger.latest();
      let computing = 0;
      for (let worker = 0; worker < nWorkers; worker++) computing += Math.min(ticks[worker], end - now[worker]);
      return { computing, communicating: 0 };
    },
    next() {
      if (last[0] < 0) for (let worker = 0; worker < nWorkers; worker++) begin(worker);
      else begin(last[0]);
      last[0] = events.first();
      ledger.compute(last[0], ticks[last[0]], late[last[0]]);
      return last[0];
    },
  };
}
