/** Finds the first step at which each condition of `stepsTo` holds. */
import type { Watch } from '../train.ts';
import { NEVER, type ObservedRun, type Observer } from './observer.ts';

export function observeWatches(run: ObservedRun, watches: readonly Watch[]): Observer {
  const reached = new Map<string, number>();
  const isOpen = (): boolean => reached.size < watches.length;
  return {
    nextStep: (step) => (isOpen() ? step + 1 : NEVER),
    prepare: isOpen,
    observe(step): undefined {
      if (!isOpen() || run.hasDiverged) return;
      const metrics = run.metrics(step);
      for (const { name, condition } of watches) if (!reached.has(name) && condition(metrics)) reached.set(name, step);
    },
    addMetrics(record) {
      for (const { name } of watches) record[name] = reached.get(name) ?? null;
    },
  };
}
