/** The lowest or highest value of an expression during a run, or its first step: `max(testAccuracy, over: step)`. */
import type { Metrics, StepFold } from '../../api/run.ts';

export interface Extreme {
  readonly name: string;
  readonly fold: StepFold;
  /** Steps at which it returns no finite number are left out. */
  read(metrics: Metrics): unknown;
}

export interface ExtremeTracker {
  readonly name: string;
  add(step: number, metrics: Metrics): void;
  value(): number | null;
}

export function trackExtreme({ name, fold, read }: Extreme): ExtremeTracker {
  const sign = fold.endsWith('min') ? 1 : -1;
  let best: { readonly step: number; readonly value: number } | undefined;
  return {
    name,
    add(step, metrics) {
      const value = Number(read(metrics));
      if (Number.isFinite(value) && (!best || sign * value < sign * best.value)) best = { step, value };
    },
    value: () => (fold.startsWith('arg') ? best?.step : best?.value) ?? null,
  };
}
