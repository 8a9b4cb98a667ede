/**
 * Reads the transfers of a schedule in batches of typed arrays. Bounds, proofs and lists all give `emit` the same sink,
 * so that its code is optimized once, and have plain loops themselves.
 */
import { COPY, REDUCE, type Schedule, type TransferSink } from '../../api/schedule.ts';

/** Transfers in a batch. A batch ends within a step only if the step has more than half as many. */
export const BATCH_CAPACITY = 2048;

/** For samples of classes that need a schedule. */
export const NO_STEPS: Schedule = { nRanks: 1, nChunks: 1, nSteps: 0, stepsPerPhase: 0, emit: () => {} };

/** Consecutive transfers as in `Transfers`; the arrays are valid up to `length`, and only during `take`. */
export class Batch {
  length = 0;
  /** Whether all numbers were integers of 32 bits. Others are truncated. */
  isExact = true;
  readonly step = new Int32Array(BATCH_CAPACITY);
  readonly src = new Int32Array(BATCH_CAPACITY);
  readonly dst = new Int32Array(BATCH_CAPACITY);
  readonly chunk = new Int32Array(BATCH_CAPACITY);
  readonly count = new Int32Array(BATCH_CAPACITY);
  readonly op = new Uint8Array(BATCH_CAPACITY);
  readonly path = new Int32Array(BATCH_CAPACITY);
  readonly after = new Int32Array(BATCH_CAPACITY);
}

export interface BatchTaker {
  take(batch: Batch): void;
}

type ReadSteps = (schedule: Pick<Schedule, 'emit'>, first: number, end: number, taker: BatchTaker) => void;

/** There are several if a schedule reads another one while it is emitted. */
const idle: ReadSteps[] = [];

/** Passes all transfers of the steps `first .. end-1` to `taker`, in their order. */
export const readSteps: ReadSteps = (schedule, first, end, taker) => {
  const read = idle.pop() ?? createReader();
  read(schedule, first, end, taker);
  idle.push(read);
};

function createReader(): ReadSteps {
  const batch = new Batch();
  const { step, src, dst, chunk, count, op, path, after } = batch;
  let taker: BatchTaker | undefined;
  let now = 0;

  const pass = (): void => {
    taker!.take(batch);
    batch.length = 0;
    batch.isExact = true;
  };
  const add = (kind: number, first: number, from: number, to: number, n = 1, via = -1, wait = -1): void => {
    const i = batch.length++;
    step[i] = now;
    op[i] = kind;
    chunk[i] = first;
    src[i] = from;
    dst[i] = to;
    count[i] = n;
    path[i] = via;
    after[i] = wait;
    const hasEnds = (first | 0) === first && (from | 0) === from && (to | 0) === to;
    if (!(hasEnds && (n | 0) === n && (via | 0) === via && (wait | 0) === wait)) batch.isExact = false;
    if (batch.length === BATCH_CAPACITY) pass();
  };
  // Algorithms may call them without `out`.
  const out: TransferSink = { reduce: add.bind(undefined, REDUCE), copy: add.bind(undefined, COPY) };

  return (schedule, first, end, given) => {
    taker = given;
    for (now = first; now < end; now++) {
      if (2 * batch.length >= BATCH_CAPACITY) pass();
      schedule.emit(now, out);
    }
    pass();
    taker = undefined;
  };
}
