/** Compression and attacks for workers that send one at a time: to a server, or to one neighbour. */
import { newVector } from '../../../api/device/vectors.ts';
import type { Messages, State } from '../../../api/method.ts';

export interface SingleMessages {
  readonly state: State;
  /** Replaces the vector of a worker by what arrives. */
  send(worker: number, vector: Float64Array): void;
}

/**
 * An attack that reads the vectors of other workers sees the latest one of each, or the attacker's own for a worker
 * that has not sent yet.
 */
export function singleMessages(
  messages: Partial<Messages> | undefined,
  nWorkers: number,
  dimension: number,
): SingleMessages {
  const { send, corrupt, nCorrupted = 0 } = messages ?? {};
  if (!corrupt) return { state: {}, send: send ?? (() => {}) };
  const latest = newVector(nWorkers * dimension);
  const hasSent = new Float64Array(nWorkers);
  const rows = newVector(latest.length);
  return {
    state: { latest, hasSent },
    send(worker, vector) {
      send?.(worker, vector);
      latest.set(vector, worker * dimension);
      hasSent[worker] = 1;
      if (worker >= nCorrupted) return;
      rows.set(latest);
      for (let other = 0; other < nWorkers; other++) if (hasSent[other] === 0) rows.set(vector, other * dimension);
      corrupt(rows);
      vector.set(rows.subarray(worker * dimension, (worker + 1) * dimension));
    },
  };
}
