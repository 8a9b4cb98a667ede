/** Finds out whether a run ever changes its weights. It pauses the run only until the first change. */
import { NEVER, type ObservedRun, type Observer } from './observer.ts';

/** A shorter run need not make progress. */
export const MIN_STEPS_FOR_PROGRESS = 10;

export function observeUnchangedWeights({ training: { optimizerRun } }: ObservedRun): Observer {
  let start: Float64Array | 'changed' = optimizerRun.x.slice();
  return {
    nextStep: (step) => (start === 'changed' ? NEVER : step + 1),
    prepare() {
      if (start !== 'changed' && start.some((weight, i) => weight !== optimizerRun.x[i])) start = 'changed';
      return false;
    },
    observe: () => undefined,
    result: ({ step }) =>
      start !== 'changed' && step >= MIN_STEPS_FOR_PROGRESS ? { hasUnchangedWeights: true } : undefined,
  };
}
