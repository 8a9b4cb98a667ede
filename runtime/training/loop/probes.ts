/** Metrics such as `loss[wallClock: 60 s]`: the value after the last step that does not exceed an amount of progress. */
import { exceeds, type Progress } from '../../api/progress.ts';
import type { Metrics } from '../../api/run.ts';
import { finiteOrNull } from './folds.ts';
import { createProgressLimit, type LastSteps } from './progress-limit.ts';
import type { Training } from './start-training.ts';

export interface Probe {
  readonly name: string;
  readonly at: Progress;
  read(metrics: Metrics): unknown;
}

export interface ProbeTracker {
  readonly name: string;
  /** Whether its step may still come. */
  isOpen(): boolean;
  /** Must be called after each step while it is open. Returns whether `add` needs the metrics of this step. */
  update(step: number): boolean;
  add(step: number, metrics: Metrics): void;
  /** Whether its step has passed without a measurement. */
  isMissed(): boolean;
  /** For a run that ends with these metrics. `coversAll` says that they also hold for some later progress. */
  value(last: Metrics, coversAll: (at: Progress) => boolean): number | null;
}

export function trackProbe(training: Training, { name, at, read }: Probe, lastSteps: LastSteps): ProbeTracker {
  const limit = createProgressLimit(training, at, lastSteps);
  const readNumber = (metrics: Metrics): number | null => finiteOrNull(Number(read(metrics)));
  let measured: { readonly step: number; readonly value: number | null } | undefined;
  let isMissed = false;
  const isOpen = (): boolean => !limit.isExceeded && !Number.isNaN(limit.used);
  return {
    name,
    isOpen,
    update(step) {
      limit.update(step);
      isMissed = limit.isExceeded && at.amount >= 0 && measured?.step !== step - 1;
      return isOpen() && limit.mayBeLast;
    },
    add(step, metrics) {
      if (isOpen() && at.amount >= 0) measured = { step, value: readNumber(metrics) };
    },
    isMissed: () => isMissed,
    value(last, coversAll) {
      if (!isOpen()) return limit.isExceeded ? (measured?.value ?? null) : null;
      return limit.isLast || !exceeds(at.amount, limit.used) || coversAll(at) ? readNumber(last) : null;
    },
  };
}
