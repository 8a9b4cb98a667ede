/** Counts the transfers that `readSteps` passes to it, and their chunks. */
import type { Schedule } from '../../api/schedule.ts';
import { type Batch, type BatchTaker, readSteps } from './read-steps.ts';

export class TransferCounter implements BatchTaker {
  nTransfers = 0;
  /** Chunks in the transfers; a transfer can have several. */
  nMoves = 0;
  /** The same without the transfers that switches send. */
  nChunksSent = 0;
  private readonly nRanks: number;
  private readonly isOfRankZero: boolean;

  /** With `isOfRankZero`, only what this rank sends is counted. */
  constructor(nRanks: number, isOfRankZero = false) {
    this.nRanks = nRanks;
    this.isOfRankZero = isOfRankZero;
  }

  take({ src, count, length }: Batch): void {
    for (let i = 0; i < length; i++) {
      if (this.isOfRankZero && src[i] !== 0) continue;
      this.nTransfers++;
      this.nMoves += count[i];
      if (src[i] < this.nRanks) this.nChunksSent += count[i];
    }
  }
}

/** Interrupts a step, which can have billions of transfers. */
export class LimitReached extends Error {}

/** Limits, proofs and lists all ask for the counts of a schedule. */
const counted = new WeakMap<Schedule, TransferCounter>();

/** The counts of all steps. Counting stops soon after `mostMoves`, also within a step. */
export function countSteps(schedule: Schedule, mostMoves = Number.POSITIVE_INFINITY): Readonly<TransferCounter> {
  const known = counted.get(schedule);
  if (known && known.nMoves <= mostMoves) return known;
  const counter = new TransferCounter(schedule.nRanks);
  const take = (batch: Batch): void => {
    counter.take(batch);
    if (counter.nMoves > mostMoves) throw new LimitReached();
  };
  try {
    for (let step = 0; step < schedule.nSteps; step++) readSteps(schedule, step, step + 1, { take });
    counted.set(schedule, counter);
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
  return counter;
}

/** Passes steps to `taker` until they have `mostTransfers`. If these were all steps, `countSteps` has no more work. */
export function countStepsFor(taker: BatchTaker, schedule: Schedule, mostTransfers: number): void {
  const counter = new TransferCounter(schedule.nRanks);
  const both: BatchTaker = {
    take: (batch) => {
      counter.take(batch);
      taker.take(batch);
    },
  };
  for (let step = 0; step < schedule.nSteps; step++) {
    if (counter.nTransfers >= mostTransfers) return;
    readSteps(schedule, step, step + 1, both);
  }
  counted.set(schedule, counter);
}
