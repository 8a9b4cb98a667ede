/**
 * Metrics that a run takes from one of its steps: the lowest or highest value of an expression, or its first step, as in
 * `max(testAccuracy, over: step)`; and the value at such a step, as in `testAccuracy[step: best]`.
 */

import type { Metrics, StepFold } from '../../api/run.ts';
import { finiteOrNull } from './folds.ts';

export interface Extreme {
  readonly name: string;
  /** A fold, or the name of the metric whose value is the step. */
  readonly fold: StepFold | { readonly stepOf: string };
  /** Steps at which it returns no finite number are left out. */
  read(metrics: Metrics): unknown;
}

export interface ExtremeTracker {
  readonly name: string;
  add(step: number, metrics: Metrics): void;
  value(): number | null;
  /** Returns the function that takes back all later calls of `add`. */
  save(): () => void;
}

export function trackExtreme({ name, fold, read }: Extreme): ExtremeTracker {
  const sign = fold === 'min' || fold === 'argmin' ? 1 : -1;
  let best: { readonly step: number; readonly value: number } | undefined;
  return {
    name,
    add(step, metrics) {
      if (typeof fold === 'object') {
        if (metrics[fold.stepOf] === step) best = { step, value: Number(read(metrics)) };
        return;
      }
      const value = Number(read(metrics));
      if (Number.isFinite(value) && (!best || sign * value < sign * best.value)) best = { step, value };
    },
    value: () => finiteOrNull((fold === 'argmin' || fold === 'argmax' ? best?.step : best?.value) ?? Number.NaN),
    save() {
      const saved = best;
      return () => {
        best = saved;
      };
    },
  };
}
