/**
 * A limit on the counted work of a run, for trial runs. Bodies start deep inside descriptors, so the limit is set
 * around a run, which is synchronous. Without a limit, bodies compile no counters.
 */

/** Amounts are in the unit of `gradientWork`: multiplications, or about 10 ns. */
export interface WorkLimit {
  readonly most: number;
  spent: number;
  /** Stays set, also if something has caught the error. */
  isExceeded: boolean;
  /** Another thread cancels the run by writing 1 to the first element. */
  readonly cancelled?: Int32Array;
}

let current: WorkLimit | undefined;

export const hasWorkLimit = (): boolean => current !== undefined;

export function withWorkLimit<T>(limit: WorkLimit, work: () => T): T {
  const outer = current;
  current = limit;
  try {
    return work();
  } finally {
    current = outer;
  }
}

/** Must be called before the work is done or its memory is allocated. @throws if the limit is exceeded */
export function spendWork(amount: number): void {
  if (!current) return;
  current.spent += amount;
  if (current.spent > current.most || (current.cancelled && Atomics.load(current.cancelled, 0) !== 0))
    current.isExceeded = true;
  if (current.isExceeded) throw new Error('the run has exceeded its limit of work');
}

/** Networks and pretrained weights may come from a cache, so their work must not reduce what is left for the steps. */
export function restartWorkCount(): void {
  if (current) current.spent = 0;
}
