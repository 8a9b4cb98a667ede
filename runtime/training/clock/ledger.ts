/** Records until when each worker is busy, and how the time of all workers was spent. */

import type { State } from '../../api/method.ts';
import type { Dependency } from '../../api/sending.ts';
import type { Transfer } from '../../api/traffic.ts';
import type { TIME_METRICS } from '../../api/training.ts';
import { KEPT, LISTS } from '../../base/vector/reserved.ts';
import { arenaOf, residentArrays } from '../../base/vector/resident.ts';
import { secondsOf } from './ticks.ts';

export type Activity = 'computing' | 'sending' | 'waiting';

/** Is told what the workers do, for a timeline. Times are in ticks. */
export interface Tracer {
  start(nWorkers: number): void;
  /** `statementNow` returns the index of the running statement of the optimizer's body. */
  locate(statementNow: () => number | undefined): void;
  /** `latest`: when the last worker has finished the step. `delay`: by how much all are later than the ledger says. */
  endStep(latest: number, delay: number): void;
  /** Without `name`, a computation is a gradient, and `sending` a message between two workers. */
  add(worker: number, activity: Activity, from: number, to: number, name?: string): void;
  /** A worker has stopped the computations that would have lasted beyond `at`. */
  cut(worker: number, at: number): void;
}

/** A message that leaves at `start`. Times are in ticks. */
export interface Flight {
  readonly transfer: Transfer;
  readonly start: number;
  readonly duration: number;
}

export type TimeMetrics = Record<(typeof TIME_METRICS)[number]['name'], number>;

export interface Ledger {
  readonly state: State;
  /** Ticks, by worker. */
  readonly now: Float64Array;
  /** Ticks, by worker: all computations that it has begun, and the part of them that it has abandoned. */
  readonly computing: Float64Array;
  readonly abandoned: Float64Array;
  readonly tracer?: Tracer;
  /** Adds a computation of `ticks`, and a delay of `late`. `name` is for the tracer, which does not see it for `null`. */
  compute(worker: number, ticks: number, late: number, name?: string | null): void;
  /** A worker stops at the earlier time `at`. At most `ticks` of the time that it saves were computation. */
  abandon(worker: number, at: number, ticks: number): void;
  /** A worker waits for a message that arrives at `at` after a transfer of `duration`. Any longer wait counts as waiting for the sender. */
  receive(worker: number, at: number, duration: number, name?: string | null): void;
  /** Each receiver waits for the last of its messages. */
  receiveLast(flights: readonly Flight[], name?: string): void;
  /** The run is not over before these values exist, one for each worker. Replaces those of the previous call. */
  expect(values: readonly Dependency[]): void;
  /**
   * The two workers of each edge send to each other and wait for both messages, one edge after the other: those in `edges` from index
   * `from` to `to - 1`. `ends` has two workers per edge.
   */
  receiveBoth(
    ends: Int32Array,
    edges: Float64Array,
    from: number,
    to: number,
    message: { readonly ticks: number; readonly bytes: number },
  ): void;
  /** Adds `ticks` of communication of one worker, of which it has waited for `exposed`. */
  communicate(ticks: number, exposed: number): void;
  /** Counts bytes on the network. */
  send(bytes: number): void;
  /** Counts what workers upload and download, whatever carries it. */
  addPayload(uploaded: number, downloaded: number): void;
  /** Does both, for messages between two workers. */
  sendDirect(bytes: number): void;
  /** B, uploaded and downloaded by all workers together. */
  readonly payload: Float64Array;
  /** B, of all workers together. */
  sent(): number;
  /** Set by a debugger. Is told the sender of each message between two workers, in addition to `send`. */
  onSent?: (worker: number, bytes: number) => void;
  /** Ticks of computation, mean over the workers. */
  computed(): number;
  /** Ticks, time at which the last worker has finished. */
  latest(): number;
  /** `delay`: ticks by which all workers are late. */
  measure(delay?: number): TimeMetrics;
}

const [COMPUTING, SENDING, EXPOSED, BYTES] = [0, 1, 2, 3];

/** Runs with fewer workers do not load the kernels for their clock. */
const MIN_RESIDENT = 128;

/** Equals `Math.max(0, x)` without a branch, because it is unpredictable which of two workers waits. */
const positive = (x: number): number => (x + Math.abs(x)) / 2;

/** Equals `Math.min(a, b)`. The branch is only needed if the difference is rounded, which that of integers is not. */
function smaller(a: number, b: number): number {
  const more = positive(a - b);
  const rest = a - more;
  return more * (rest - b) === 0 ? rest : b;
}

export function createLedger(nWorkers: number, tracer?: Tracer): Ledger {
  // `totals` is for all workers: ticks by use, and bytes.
  const { now, totals } =
    nWorkers >= MIN_RESIDENT
      ? residentArrays({ now: nWorkers, totals: 4 })
      : { now: new Float64Array(nWorkers), totals: new Float64Array(4) };
  const arena = arenaOf(now);
  const [computing, abandoned] = [new Float64Array(nWorkers), new Float64Array(nWorkers)];
  const payload = new Float64Array(2);
  let expected: readonly Dependency[] = [];

  function communicate(ticks: number, exposed: number): void {
    totals[SENDING] += ticks;
    totals[EXPOSED] += exposed;
  }
  function addPayload(uploaded: number, downloaded: number): void {
    payload[0] += uploaded;
    payload[1] += downloaded;
  }
  function latest(): number {
    let most = 0;
    for (let worker = 0; worker < nWorkers; worker++) if (now[worker] > most) most = now[worker];
    for (const { at } of expected) if (at > most) most = at;
    return most;
  }
  function receive(worker: number, at: number, duration: number, name?: string | null): void {
    if (tracer && name !== null) tracer.add(worker, 'sending', at - duration, at, name);
    const waited = Math.max(0, at - now[worker]);
    communicate(duration, Math.min(waited, duration));
    now[worker] += waited;
  }
  return {
    state: { now, timeTotals: totals, payload },
    payload,
    addPayload,
    now,
    computing,
    abandoned,
    tracer,
    compute(worker, ticks, late, name) {
      if (tracer && name !== null) {
        tracer.add(worker, 'computing', now[worker], now[worker] + ticks, name);
        tracer.add(worker, 'waiting', now[worker] + ticks, now[worker] + ticks + late, 'restart after a failure');
      }
      now[worker] += ticks + late;
      computing[worker] += ticks;
      totals[COMPUTING] += ticks;
    },
    abandon(worker, at, ticks) {
      const saved = Math.min(ticks, now[worker] - at);
      abandoned[worker] += saved;
      totals[COMPUTING] -= saved;
      now[worker] = at;
      tracer?.cut(worker, at);
    },
    receive,
    receiveLast(flights, name) {
      const last = new Map<number, readonly [at: number, duration: number]>();
      for (const { transfer, start, duration } of flights) {
        if (start + duration >= (last.get(transfer.to)?.[0] ?? 0)) last.set(transfer.to, [start + duration, duration]);
      }
      for (const [worker, [at, duration]] of last) receive(worker, at, duration, name);
    },
    expect(values) {
      expected = values;
    },
    receiveBoth(ends, edges, from, to, { ticks, bytes }) {
      addPayload(2 * bytes * (to - from), 2 * bytes * (to - from));
      if (arena && arenaOf(edges) === arena && arenaOf(ends) === arena && 8 * (to - from) <= KEPT - LISTS) {
        arena.kernels.edgeWorkers(edges.byteOffset + 8 * from, ends.byteOffset, LISTS, to - from);
        arena.kernels.receiveBoth(LISTS, to - from, now.byteOffset, totals.byteOffset + 8 * SENDING, ticks, bytes);
        return;
      }
      // Local variables stay in registers.
      const busy = now;
      let sending = totals[SENDING];
      let exposed = totals[EXPOSED];
      let sent = totals[BYTES];
      for (let k = from; k < to; k++) {
        const edge = edges[k] | 0;
        const a = ends[2 * edge];
        const b = ends[2 * edge + 1];
        const ofA = busy[a];
        const ofB = busy[b];
        const waitedA = positive(ofB + ticks - ofA);
        const waitedB = positive(ofA + ticks - ofB);
        busy[a] = ofA + waitedA;
        busy[b] = ofB + waitedB;
        sending = sending + ticks + ticks;
        exposed = exposed + smaller(waitedA, ticks) + smaller(waitedB, ticks);
        sent += 2 * bytes;
      }
      totals[SENDING] = sending;
      totals[EXPOSED] = exposed;
      totals[BYTES] = sent;
    },
    communicate,
    send(bytes) {
      totals[BYTES] += bytes;
    },
    sendDirect(bytes) {
      totals[BYTES] += bytes;
      addPayload(bytes, bytes);
    },
    sent: () => totals[BYTES],
    computed: () => totals[COMPUTING] / nWorkers,
    latest,
    measure(delay = 0) {
      const wall = latest() + delay;
      const exposed = expected.reduce(
        (sum, { at: end, sending }, worker) => sum + Math.min(sending, Math.max(0, end - now[worker])),
        totals[EXPOSED],
      );
      const used = totals[COMPUTING] + exposed;
      return {
        elapsedTime: secondsOf(wall),
        computeTime: secondsOf(totals[COMPUTING] / nWorkers),
        communicationTime: secondsOf(totals[SENDING] / nWorkers),
        exposedCommunication: secondsOf(exposed / nWorkers),
        idleShare: wall === 0 ? 0 : Math.max(0, 1 - used / (nWorkers * wall)),
        bytesSent: totals[BYTES],
      };
    },
  };
}
