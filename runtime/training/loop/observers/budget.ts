/** Ends a run with the last step that fits its budget of time, rounds or bytes. */
import type { Progress } from '../../../api/progress.ts';
import type { TrainingResult } from '../../../api/training.ts';
import { createBudgetCheck } from '../check-budget.ts';
import { createProgressLimit, type LastSteps } from '../progress-limit.ts';
import { NEEDS_REPEAT, type ObservedRun, type Observer } from './observer.ts';

export interface BudgetObserver extends Observer {
  /** Must be called before any observer sees a step. If the step exceeds the budget, it returns the result of the run. */
  charge(step: number): TrainingResult | undefined;
  used(): number;
}

export function observeBudget(
  run: ObservedRun,
  budget: Progress,
  hasTarget: boolean,
  lastSteps: LastSteps,
): BudgetObserver {
  const limit = createProgressLimit(run.training, budget, lastSteps);
  const check = createBudgetCheck(run.training, budget, hasTarget);
  /** The result if no later step turns out to fit. */
  let withinBudget: TrainingResult | undefined;
  return {
    used: () => limit.used,
    charge(step) {
      limit.update(step);
      if (limit.isExceeded) return withinBudget ?? NEEDS_REPEAT;
      check(step, limit.used);
      return undefined;
    },
    nextStep: (step) => step + 1,
    prepare: () => limit.mayBeLast,
    observe(step) {
      if (run.isLast) return undefined;
      withinBudget = limit.mayBeLast ? run.endAt(step, !hasTarget) : undefined;
      return limit.isLast ? withinBudget : undefined;
    },
  };
}
