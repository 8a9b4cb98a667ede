/**
 * Follows the position of a run on an axis of progress. Budgets, probes and curves all take from here the steps at which
 * a run has a value: every step or, for rounds and bytes, the start and each step that completes a communication.
 */
import type { ProgressAxis } from '../../api/progress.ts';
import type { Training } from './start-training.ts';

export interface AxisPosition {
  /** Must be called once after each step, and at the start. Returns whether the step has a value on the axis. */
  update(step: number): boolean;
  /** The last step with a value. */
  readonly step: number;
  /** The position of that step; NaN if the run does not have the axis. */
  readonly used: number;
  /** The latest and the largest distance between two consecutive positions. */
  readonly increment: number;
  readonly largestIncrement: number;
}

export function followAxis(training: Training, axis: ProgressAxis): AxisPosition {
  const read = readerOf(training, axis);
  const position = {
    step: 0,
    used: 0,
    increment: 0,
    largestIncrement: 0,
    update(step: number): boolean {
      const used = read(step);
      if (used === undefined) return false;
      position.increment = used - position.used;
      position.largestIncrement = Math.max(position.largestIncrement, position.increment);
      position.used = used;
      position.step = step;
      return true;
    },
  };
  return position;
}

function readerOf({ clock, epochs, payload }: Training, axis: ProgressAxis): (step: number) => number | undefined {
  if (axis === 'step') return (step) => step;
  if (axis === 'epochs') return () => epochs?.read() ?? Number.NaN;
  if (axis === 'wallClock') return () => (clock.isRunning ? clock.elapsed() : Number.NaN);
  if (!payload) return () => Number.NaN;
  let nRounds = -1;
  return (step) => {
    const completed = payload.completed(step);
    if (completed.communicationRounds === nRounds) return undefined;
    nRounds = completed.communicationRounds;
    return completed[axis];
  };
}
