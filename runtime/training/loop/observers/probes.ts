/** Metrics such as `loss[wallClock: 60 s]`: the value of a run at an amount of progress. */

import { exceeds, PROGRESS_AXES, type Progress } from '../../../api/progress.ts';
import type { Metrics } from '../../../api/run.ts';
import { finiteOrNull } from '../folds.ts';
import { createProgressLimit, type LastSteps } from '../progress-limit.ts';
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
  const trackers = probes.map((probe) => trackProbe(run, probe, lastSteps));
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

function trackProbe({ training, meter }: ObservedRun, { name, at, read }: Probe, lastSteps: LastSteps): ProbeTracker {
  const limit = createProgressLimit(training, at, lastSteps);
  const { countsCommunication } = PROGRESS_AXES[at.axis];
  const readNumber = (metrics: Metrics): number | null => finiteOrNull(Number(read(metrics)));
  let measured: { readonly step: number; readonly value: number | null } | undefined;
  let isClosed = at.amount < 0;
  return {
    name,
    isOpen: () => !isClosed,
    update(step) {
      limit.update(step);
      isClosed = limit.isExceeded || Number.isNaN(limit.position.used);
      return !isClosed && limit.mayBeLast;
    },
    add(step, metrics) {
      if (isClosed || step !== limit.lastStep) return;
      const completed = countsCommunication && meter.completedPayload(step);
      measured = { step, value: readNumber(completed ? { ...metrics, ...completed } : metrics) };
      if (countsCommunication) isClosed = limit.isLast;
    },
    isMissed: () => limit.isExceeded && measured?.step !== limit.lastStep,
    value(last, coversAll) {
      if (isClosed) return measured?.value ?? null;
      return limit.isLast || !exceeds(at.amount, limit.position.used) || coversAll(at) ? readNumber(last) : null;
    },
  };
}
