/**
 * Finds the last step of a run that does not exceed an amount of progress. That is only known one step later, so the
 * loop measures each step that may be the last. If an unexpectedly large step comes first, the run is repeated.
 */
import { exceeds, type Progress } from '../../api/progress.ts';
import { runLengthOf } from './long-run.ts';
import type { Training } from './start-training.ts';

/** The last step of each limit that a run has exceeded. A repetition of the run gets the same map. */
export type LastSteps = Map<string, number>;

export interface ProgressLimit {
  /** Must be called once after each step, and at the start. */
  update(step: number): void;
  /** NaN if the run does not have the axis. */
  readonly used: number;
  readonly isExceeded: boolean;
  /** Whether the next step may exceed the limit. */
  readonly mayBeLast: boolean;
  /** Whether it is known to do so. */
  readonly isLast: boolean;
}

/** A step may be the last if less than this multiple of the largest step so far remains. */
const MARGIN = 2;
/** Steps that may always be measured in vain. Further ones may take as long as a repetition would. */
const FREE_MEASUREMENTS = 4;

export function createProgressLimit(
  training: Training,
  { axis, amount }: Progress,
  lastSteps: LastSteps,
): ProgressLimit {
  const read = meterOf(training, axis);
  const key = `${axis} ${amount}`;
  const known = axis === 'step' ? Math.floor(amount) : lastSteps.get(key);
  const { measureCost } = runLengthOf(training);
  let largest = 0;
  let nMeasured = 0;
  const limit = {
    used: 0,
    isExceeded: false,
    mayBeLast: false,
    isLast: false,
    update(step: number): void {
      const used = read(step);
      largest = Math.max(largest, used - limit.used);
      limit.used = used;
      limit.isExceeded = step > 0 && exceeds(used, amount);
      if (limit.isExceeded) lastSteps.set(key, step - 1);
      const isNear = used + MARGIN * largest > amount && (nMeasured - FREE_MEASUREMENTS) * measureCost < step;
      limit.isLast = step === known;
      limit.mayBeLast = known === undefined ? isNear : limit.isLast;
      if (limit.mayBeLast) nMeasured++;
    },
  };
  return limit;
}

function meterOf({ clock, epochs, measurePayload }: Training, axis: Progress['axis']): (step: number) => number {
  switch (axis) {
    case 'step':
      return (step) => step;
    case 'epochs':
      return () => epochs?.read() ?? Number.NaN;
    case 'wallClock':
      return () => (clock.isRunning ? clock.elapsed() : Number.NaN);
    default:
      return (step) => measurePayload?.(step)[axis] ?? Number.NaN;
  }
}
