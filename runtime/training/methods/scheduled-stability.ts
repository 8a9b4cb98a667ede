/** Whether a schedule lowers a step size that is too large before the run diverges. */
import type { BoundKind } from '../../api/descriptor.ts';
import { scheduleOf } from '../loop/flow-time.ts';

/** A run counts as diverged from this factor on. */
const MAX_GROWTH = 1e8;
const MAX_STEPS = 10_000;

/**
 * `ratio` is the step size divided by the largest stable one. A step of gradient descent multiplies the fastest mode by
 * |1 - 2 ratio factor|, which serves as an estimate for other methods.
 */
export function isStabilizedBySchedule({ values }: BoundKind, ratio: number, nSteps = MAX_STEPS): boolean {
  const schedule = scheduleOf(values);
  // The checker cannot build the kinds of plugins.
  if (!schedule || schedule.descriptor.source) return false;
  try {
    const factor = schedule.descriptor.build(schedule.values);
    if (ratio * factor(nSteps - 1) >= 1) return false;
    let growth = 1;
    for (let step = 0; step < Math.min(nSteps, MAX_STEPS) && growth < MAX_GROWTH; step++) {
      // Rounding errors keep a mode from vanishing.
      growth = Math.max(Number.EPSILON, growth * Math.abs(1 - 2 * ratio * factor(step)));
    }
    return growth < 1;
  } catch {
    // A written schedule that fails has its own finding.
    return false;
  }
}
