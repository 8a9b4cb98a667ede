/** Samples that a curve gets in addition to its regular steps. */
import type { ProblemMetric } from '../../../api/problem.ts';
import type { StepSamples } from '../../../api/training.ts';
import { valuesWith } from '../body-measures.ts';
import { finiteOrNull } from '../folds.ts';
import { createMeter, type Meter } from '../meter.ts';
import type { TrainOptions } from '../train.ts';
import type { ObservedRun } from './observer.ts';

export interface Sample {
  readonly step: number;
  /** The values of the meter, followed by the values of `measure` lines. */
  readonly values: Float64Array;
  /** See `Meter.completedPayload`. */
  readonly completed?: Readonly<Record<string, number>>;
}

/**
 * Keeps the current step, and returns the function that makes its sample. That can be called after further steps, until
 * the next one is kept. Only then is the problem evaluated, on a copy of the iterates.
 */
export type StepKeeper = (step: number) => () => Sample;

export function createStepKeeper(run: ObservedRun, options: TrainOptions): StepKeeper {
  const { training, meter } = run;
  const { x } = training.optimizerRun;
  const measured = new Float64Array(meter.values.length);
  let copy: Float64Array | undefined;
  let ofCopy: Meter | undefined;

  function keepIterates(step: number): Meter {
    copy ??= new Float64Array(x.length);
    ofCopy ??= createMeter(training, options, copy);
    ofCopy.measureProgress(step);
    copy.set(x);
    return ofCopy;
  }

  return (step) => {
    const deferred = run.isMeasured ? undefined : keepIterates(step);
    if (!deferred) measured.set(meter.values);
    const measures = options.measures?.frozen();
    const completed = meter.completedPayload(step);
    return () => {
      deferred?.measureIterates();
      const values = deferred?.values ?? measured;
      return { step, values: measures ? valuesWith(values, measures) : values.slice(), completed };
    };
  };
}

export interface SampleFormat {
  /** The metrics of `Sample.values`. */
  readonly columns: readonly ProblemMetric[];
  round(value: number): number;
  /** Whether messages in flight are left out. */
  readonly isAtRounds?: boolean;
}

/** Inserts the samples whose steps the curve lacks. */
export function withSamples(curve: StepSamples, samples: readonly Sample[], format: SampleFormat): StepSamples {
  const known = new Set(curve.steps);
  const added = new Map(samples.filter(({ step }) => !known.has(step)).map((sample) => [sample.step, sample]));
  if (added.size === 0) return curve;
  const steps = [...curve.steps, ...added.keys()].sort((a, b) => a - b);
  const columns = Object.entries(curve.values).map(([name, stored]) => {
    const index = format.columns.findLastIndex((metric) => metric.name === name);
    let next = 0;
    const valueAt = (step: number): number | null => {
      const sample = added.get(step);
      if (!sample) return stored[next++];
      const completed = format.isAtRounds ? sample.completed?.[name] : undefined;
      return finiteOrNull(format.round(completed ?? sample.values[index]));
    };
    return [name, steps.map(valueAt)];
  });
  return { steps, values: Object.fromEntries(columns) };
}
