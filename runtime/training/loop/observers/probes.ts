/** Metrics such as `loss[wallClock: 60 s]`: the value after the last step that does not exceed an amount of progress. */

import { exceeds, type Progress } from '../../../api/progress.ts';
import type { Metrics } from '../../../api/run.ts';
import { finiteOrNull } from '../folds.ts';
import { createProgressLimit, type LastSteps } from '../progress-limit.ts';
import type { Training } from '../start-training.ts';
import type { Stop } from '../train.ts';
import { NEEDS_REPEAT, NEVER, type ObservedRun, type Observer } from './observer.ts';

export interface Probe {
  readonly name: string;
  readonly at: Progress;
  read(metrics: Metrics): unknown;
}

export function observeProbes(
  run: ObservedRun,
  probes: readonly Probe[],
  { until, budget }: Stop,
  lastSteps: LastSteps,
): Observer {
  const trackers = probes.map((probe) => trackProbe(run.training, probe, lastSteps));
  let isProbed = false;
  return {
    nextStep: (step) => (trackers.some((tracker) => tracker.isOpen()) ? step + 1 : NEVER),
    prepare(step) {
      isProbed = false;
      for (const tracker of trackers) if (tracker.isOpen() && tracker.update(step)) isProbed = true;
      return isProbed;
    },
    observe(step): undefined {
      if (isProbed) for (const tracker of trackers) tracker.add(step, run.metrics(step));
    },
    result({ hasArrived, metrics }) {
      if (trackers.some((tracker) => tracker.isMissed())) return NEEDS_REPEAT;
      const isCovered = ({ axis, amount }: Progress): boolean =>
        (hasArrived && until !== undefined) ||
        (!run.hasDiverged && axis === budget?.axis && !exceeds(amount, budget.amount));
      for (const tracker of trackers) metrics[tracker.name] = tracker.value(metrics, isCovered);
      return undefined;
    },
  };
}

interface ProbeTracker {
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

function trackProbe(training: Training, { name, at, read }: Probe, lastSteps: LastSteps): ProbeTracker {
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
