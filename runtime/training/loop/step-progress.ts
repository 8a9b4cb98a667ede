/** Reports the step and the curve of this thread's training while it runs, and ends it if the user stops its point. */
import type { Underway } from '../../api/report.ts';
import { pointKey, type RunIdentity, type UnfinishedRecord } from '../../api/unfinished.ts';
import { createTimeLeft, type TimeLeft } from '../../base/units/time-left.ts';
import { type CurveSource, createLiveCurve, type LiveCurve } from './live-curve.ts';

/** ms between two reports; a shorter run sends none. */
const INTERVAL = 400;
/** The clock is read this many times as rarely, until that is about once per interval. */
const GROWTH = 4;

interface StepListener {
  /** In ms. The simulator has no clock of its own. */
  readonly clock: { now(): number };
  report(underway: Underway): void;
  /** The `pointKey` of each point that the user has stopped. `report` may add to it. */
  readonly stopped?: ReadonlySet<string>;
}

/** The user has stopped the point of this run. */
export class RunStopped extends Error {}

let listener: StepListener | undefined;
let identify: (() => RunIdentity) | undefined;

/** Sets the listener of this thread, or removes it. */
export function onStepProgress(listen: StepListener | undefined): void {
  listener = listen;
}

/** Names the run that this thread starts next. `identity` is only called if the run reports. */
export function announceRun(identity: () => RunIdentity): void {
  identify = identity;
}

export interface StepProgress {
  /** The step at which the loop has to call `note` at the latest. Where the loop pauses does not affect results. */
  readonly next: number;
  /** @throws RunStopped */
  note(step: number, source: CurveSource): void;
  end(): void;
}

/** `undefined` if nobody listens. `hasSlowSteps` reports before the first step. @throws RunStopped */
export function startStepProgress(
  maxStepsAt: (step: number) => number,
  mayEndEarly: boolean,
  hasSlowSteps: boolean,
): StepProgress | undefined {
  if (!listener) return undefined;
  const { clock, report, stopped } = listener;
  const started = clock.now();
  let readAt = started;
  let reportedAt = hasSlowSteps ? Number.NEGATIVE_INFINITY : started;
  let stride = 1;
  let curve: LiveCurve | undefined;
  let timeLeft: TimeLeft | undefined;

  function endIfStopped(): void {
    if (stopped?.size && identify && stopped.has(pointKey(identify().axes)))
      throw new RunStopped('stopped by the user');
  }

  function send(step: number, now: number, source: CurveSource): void {
    curve ??= createLiveCurve(source, clock, started);
    timeLeft ??= createTimeLeft(started);
    const maxSteps = maxStepsAt(step);
    const underway = { runs: step / maxSteps, mayEndEarly };
    timeLeft.note(now, { done: 0, total: 1 });
    timeLeft.noteUnderway(now, underway);
    const left = timeLeft.words(now);
    const done = { state: 'running', step, maxSteps, ...(left && { left }) } as const;
    const records: UnfinishedRecord[] = identify
      ? [{ type: 'unfinished', ...identify(), ...done, ...curve(step) }]
      : [];
    report({ ...underway, records });
  }

  endIfStopped();
  const progress = {
    next: hasSlowSteps ? 0 : 1,
    note(step: number, source: CurveSource): void {
      if (step < progress.next) return;
      const now = clock.now();
      if (step > 0 && now - readAt < INTERVAL / GROWTH) stride *= GROWTH;
      else if (now - readAt > INTERVAL) stride = Math.ceil(stride / GROWTH);
      readAt = now;
      progress.next = step + stride;
      if (now - reportedAt < INTERVAL) return;
      reportedAt = now;
      send(step, now, source);
      endIfStopped();
    },
    end(): void {
      if (curve) report({ runs: 0, mayEndEarly });
    },
  };
  return progress;
}
