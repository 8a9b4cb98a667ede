/** The metrics before a step, for the debugger, which can ask for them long after the run has moved on. */
import type { Problem, ProblemMetric } from '../../api/problem.ts';
import { createMeter, type Meter } from '../../training/loop/meter.ts';
import type { Training } from '../../training/loop/start-training.ts';

type MetricReader = (name: string) => number | undefined;

/**
 * Call the result at the start of a step, with a copy of the iterates. The clock is read at once. The metrics of the
 * problem are expensive, so they are computed on request, with a second instance that leaves the run unchanged.
 */
export function createStepMetrics(
  run: Training,
  ofProblem: readonly ProblemMetric[],
  secondProblem: () => Problem,
): (step: number, iterates: Float64Array) => MetricReader {
  const optimizerRun = { ...run.optimizerRun, measure: undefined, present: undefined };
  const unmeasured = { ...run.problem, measure: () => {} };
  const ofClock = createMeter({ ...run, optimizerRun, problem: unmeasured }, { ofProblem: [], ofMethod: [] });
  return (step, x) => {
    const readClock = measured(ofClock, step);
    let readProblem: MetricReader | undefined;
    return (name) => {
      // A maximum over all earlier steps cannot be computed from one iterate.
      if (!ofProblem.some((metric) => metric.name === name && metric.fold === 'last')) return readClock(name);
      const past = { ...run, optimizerRun: { ...optimizerRun, x }, problem: secondProblem() };
      readProblem ??= measured(createMeter(past, { ofProblem, ofMethod: [] }), step);
      return readProblem(name);
    };
  };
}

function measured(meter: Meter, step: number): MetricReader {
  meter.measure(step);
  const values = [...meter.values];
  return (name) => values[meter.metrics.findIndex((metric) => metric.name === name)];
}
