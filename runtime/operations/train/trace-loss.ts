/** Finds the statement at which a written loss stops being finite, by evaluating it once more under a tracer. */
import type { ProblemMetric } from '../../api/problem.ts';
import { createStream } from '../../base/random/random-stream.ts';
import { type Monitor, withMonitor } from '../../bodies/watch/monitor.ts';
import { createTracer, type Fault } from '../../bodies/watch/tracer.ts';
import type { Training, TrainingParts } from '../../training/loop/start-training.ts';

export function traceLoss(
  { descriptor, values }: TrainingParts['problem'],
  { nWorkers, nWithoutData }: Pick<Training, 'nWorkers' | 'nWithoutData'>,
  seed: number,
  x: Float64Array,
): Fault | undefined {
  const tracer = createTracer({ wants: () => true });
  const training: NonNullable<Monitor['training']> = { step: undefined, stack: [], measured: () => {} };
  const metrics: readonly ProblemMetric[] = [...descriptor.metrics, ...(descriptor.facts(values).metrics ?? [])];
  withMonitor({ follower: tracer, training }, () => {
    const problem = descriptor.build(values, { nWorkers, nWithoutData, random: createStream(seed, 0, 'data') });
    // Bodies are only observed during a step.
    training.step = { number: 0, hasServer: false, nWorkers, iterates: () => [x], sandbox: (host) => host };
    problem.measure(x, { step: 0, flowTime: 0, rows: x, nRows: 1 }, new Float64Array(metrics.length));
  });
  const cause = tracer.cause();
  return cause && { ...cause, moment: { ...cause.moment, step: undefined } };
}
