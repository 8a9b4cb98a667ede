/** Ends a run early if it can no longer win its search. */
import type { Pruner, TrainOptions } from '../train.ts';
import type { ObservedRun, Observer } from './observer.ts';

/** `mayHaveArrived`: whether an earlier step may turn out to be the end of the run, which can then still win. */
export function observePruner(
  run: ObservedRun,
  pruner: Pruner,
  { ofProblem }: TrainOptions,
  mayHaveArrived?: () => boolean,
): Observer {
  const { reads } = pruner;
  const needsModel = !reads || ofProblem.some(({ name }) => reads.has(name));
  let due = pruner.after(0);
  return {
    nextStep: () => due,
    prepare: (step) => step === due && needsModel,
    mayEnd(step) {
      if (step !== due) return false;
      run.meter.measureProgress(step);
      return pruner.stops(run.metrics(step));
    },
    observe(step) {
      if (step !== due || run.isLast) return undefined;
      if (run.isMeasured && pruner.stops(run.metrics(step)) && !mayHaveArrived?.())
        return { ...run.resultAt(step), isStopped: true };
      due = pruner.after(step);
      return undefined;
    },
    result: () => pruner.atRungs && { atRungs: pruner.atRungs },
  };
}
