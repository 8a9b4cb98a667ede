/**
 * Reads the transfers of a schedule in batches of typed arrays. Bounds, proofs and lists all give `emit` the same sink,
 * so that its code is optimized once, and have plain loops themselves.
 *
 * For example, if step 4 calls `out.reduce(7, 0, 1)` and `out.copy(2, 1, 0, 3)`, `take` gets a batch of `length` 2:
 *
 *     step [4, 4]   op [REDUCE, COPY]   chunk [7, 2]   src [0, 1]   dst [1, 0]   count [1, 3]   path, after [-1, -1]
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
  // The arrays are read from the batch once, because `add` runs for every transfer.
  const {
    step: steps,
    op: ops,
    chunk: chunks,
    src: srcs,
    dst: dsts,
    count: counts,
    path: paths,
    after: afters,
  } = batch;
  let taker: BatchTaker | undefined;
  let step = 0;

  const flush = (): void => {
    taker!.take(batch);
    batch.length = 0;
    batch.isExact = true;
  };
  const add = (op: number, chunk: number, src: number, dst: number, count = 1, path = -1, after = -1): void => {
    const i = batch.length++;
    steps[i] = step;
    ops[i] = op;
    chunks[i] = chunk;
    srcs[i] = src;
    dsts[i] = dst;
    counts[i] = count;
    paths[i] = path;
    afters[i] = after;
    // `x | 0` equals `x` only for integers of 32 bits.
    const hasExactEnds = (chunk | 0) === chunk && (src | 0) === src && (dst | 0) === dst;
    if (!(hasExactEnds && (count | 0) === count && (path | 0) === path && (after | 0) === after)) batch.isExact = false;
    if (batch.length === BATCH_CAPACITY) flush();
  };
  // Algorithms may call them without `out`.
  const out: TransferSink = { reduce: add.bind(undefined, REDUCE), copy: add.bind(undefined, COPY) };

  return (schedule, first, end, given) => {
    taker = given;
    for (step = first; step < end; step++) {
      if (2 * batch.length >= BATCH_CAPACITY) flush();
      schedule.emit(step, out);
    }
    flush();
    taker = undefined;
  };
}
