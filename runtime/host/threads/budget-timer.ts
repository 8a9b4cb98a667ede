/**
 * A timer for the time budget of a search. It adds up short intervals, because `setTimeout` counts the time in which the
 * process is suspended, and fires at once for delays above 24.8 days.
 */

/** ms between two readings of the clock. */
const INTERVAL = 50;
/** ms beyond which an interval counts only as far as the process has computed in it. */
const MAX_IDLE_INTERVAL = 250;

/** All times are in ms. */
export interface BudgetClock {
  readonly monotonic: { now(): number };
  /** Of all threads of the process. */
  processorTime(): number;
  /** Returns a function that ends the calls. */
  every(interval: number, tick: () => void): () => void;
}

const SYSTEM_CLOCK: BudgetClock = {
  monotonic: performance,
  processorTime: () => process.cpuUsage().user / 1000,
  every(interval, tick) {
    const timer = setInterval(tick, interval);
    return () => clearInterval(timer);
  },
};

/** Calls `onSpent` once, when the process has run for `seconds`. Returns a function that cancels this. */
export function startBudgetTimer(seconds: number, onSpent: () => void, clock = SYSTEM_CLOCK): () => void {
  const read = () => ({ time: clock.monotonic.now(), computed: clock.processorTime() });
  let remaining = 1000 * seconds;
  let before = read();
  const cancel = clock.every(Math.min(INTERVAL, remaining), () => {
    const now = read();
    remaining -= Math.min(now.time - before.time, Math.max(MAX_IDLE_INTERVAL, now.computed - before.computed));
    before = now;
    if (remaining > 0) return;
    cancel();
    onSpent();
  });
  return cancel;
}
