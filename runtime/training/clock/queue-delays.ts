/**
 * Follows by how much earlier each worker would be if collectives did not queue on their communicators, so that the result can
 * say what the queue costs. It changes no time of the run. Times are in ticks.
 */
import type { Dependency } from '../../api/sending.ts';

export interface QueueDelays {
  /** By worker. */
  readonly ticks: Float64Array;
  /** A worker is about to wait for a result that arrives at `at`, and would arrive `queued` earlier without the queue. */
  wait(worker: number, at: number, queued: number): void;
  /** When the run would end without the queue. `expected`: see `Ledger.expect`. */
  endWithoutQueue(expected: readonly Dependency[]): number;
}

export const withoutQueue = ({ at, queued = 0 }: Dependency): number => at - queued;

/** `now`: see `Ledger`. */
export function createQueueDelays(now: Float64Array): QueueDelays {
  const ticks = new Float64Array(now.length);
  return {
    ticks,
    wait(worker, at, queued) {
      if (queued === 0 && ticks[worker] === 0) return;
      ticks[worker] = Math.max(now[worker], at) - Math.max(now[worker] - ticks[worker], at - queued);
    },
    endWithoutQueue: (expected) =>
      expected.reduce(
        (last, value) => Math.max(last, withoutQueue(value)),
        now.reduce((last, time, worker) => Math.max(last, time - ticks[worker]), 0),
      ),
  };
}
