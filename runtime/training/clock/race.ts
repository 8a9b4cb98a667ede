/**
 * Rounds of local steps with backup workers. The times of a whole round are drawn at its start, so that it is known which
 * workers finish in time. The others stop when the last of these has finished.
 */
import type { State } from '../../api/method.ts';
import type { Downtime } from './failures.ts';
import type { Ledger } from './ledger.ts';

export interface Race {
  readonly state: State;
  /** See `Clock.race`. */
  begin(workers: Int32Array, nGradients: number): Int32Array;
  /** Adds the next equal share of its round to a worker's time. Returns `false` if the worker is not in a round. */
  advance(worker: number): boolean;
}

/** More take seconds, even if the run ends long before its first round does. */
const MAX_DRAWS = 1e8;

const tooLong = (count: number): Error =>
  new Error(
    `with backup workers, the compute times of a whole round are drawn at its start: expected at most ${MAX_DRAWS.toLocaleString('en')} gradients in a round, found ${count.toLocaleString('en')}; use a shorter \`period\``,
  );

/** `draw` returns the ticks of the next gradient of a worker. */
export function createRace(
  ledger: Ledger,
  nDropped: number,
  draw: (worker: number) => number,
  downtime: Downtime | undefined,
): Race {
  const { now } = ledger;
  /** By worker, for the rest of its round: the gradients, their ticks, and the ticks lost to failures. */
  const [gradients, ticks, lost] = [0, 1, 2].map(() => new Float64Array(now.length));
  return {
    state: { gradients, ticks, lost },
    begin(workers, nGradients) {
      if (workers.length * nGradients > MAX_DRAWS) throw tooLong(workers.length * nGradients);
      for (const worker of workers) {
        gradients[worker] = nGradients;
        ticks[worker] = 0;
        for (let k = 0; k < nGradients; k++) ticks[worker] += draw(worker);
        lost[worker] = downtime?.during(worker, ticks[worker], now[worker]) ?? 0;
      }
      const doneAt = (worker: number): number => now[worker] + ticks[worker] + lost[worker];
      const order = workers.slice().sort((a, b) => doneAt(a) - doneAt(b) || a - b);
      const nFirst = workers.length - nDropped;
      const end = doneAt(order[nFirst - 1]);
      for (const worker of order.subarray(nFirst)) {
        const available = Math.max(0, end - now[worker]);
        const done = ticks[worker] - (downtime?.interrupt(worker, end) ?? 0);
        ticks[worker] = Math.min(lost[worker] > 0 ? done : ticks[worker], available);
        lost[worker] = Math.min(lost[worker], available - ticks[worker]);
      }
      return order.subarray(0, nFirst).sort();
    },
    advance(worker) {
      if (gradients[worker] === 0) return false;
      const share = Math.round(ticks[worker] / gradients[worker]--);
      ticks[worker] -= share;
      ledger.compute(worker, share, lost[worker]);
      lost[worker] = 0;
      return true;
    },
  };
}
