/**
 * Lets a time budget pay for the average with which a run ends within a round. Its duration is only known by paying for
 * it, so the first attempt finds the last step that leaves time for it, and a repetition ends there.
 */
import { exceeds } from '../../../api/progress.ts';
import { createArrival, payForAverage } from '../arrival.ts';
import type { LastSteps } from '../progress-limit.ts';
import type { Training } from '../start-training.ts';
import type { Stop, TrainOptions } from '../train.ts';

export interface ClosingAverage {
  /** Must be called for each step that fits the budget, before it is measured. */
  update(step: number): void;
  /** After the budget is exceeded: the step at which a repetition must end, if one is needed. It advances the clock. */
  findLastStep(): number | undefined;
}

/** The key in `LastSteps` of the step after which the workers average. */
const CLOSING = 'closing average';

/** `undefined` if the run needs none. A run with `until` can reach its target with this average. */
export function createClosingAverage(
  training: Training,
  stop: Stop,
  { ofOwn }: TrainOptions,
  lastSteps: LastSteps,
): ClosingAverage | undefined {
  const { clock, exchanges, optimizerRun } = training;
  const { budget } = stop;
  if (budget?.axis !== 'wallClock' || exchanges !== 'everyone') return undefined;
  const arrival = createArrival(training, { steps: stop.steps }, []);
  let lastAverage = 0;
  /** s, the end of each local step since then. */
  const ends: number[] = [];
  return {
    update(step) {
      const isClosing = step === lastSteps.get(CLOSING);
      // Workers whose own models are measured keep them.
      if (isClosing && ofOwn) payForAverage(clock, optimizerRun.x.length);
      arrival.prepare(step, isClosing);
      if (arrival.isPermitted()) {
        lastAverage = step;
        ends.length = 0;
      } else ends.push(clock.elapsed());
    },
    findLastStep() {
      if (ends.length === 0) return undefined;
      const before = clock.elapsed();
      payForAverage(clock, optimizerRun.x.length);
      const duration = clock.elapsed() - before;
      if (duration === 0) return undefined;
      const nFitting = ends.findLastIndex((end) => !exceeds(end + duration, budget.amount)) + 1;
      if (nFitting > 0) lastSteps.set(CLOSING, lastAverage + nFitting);
      return lastAverage + nFitting;
    },
  };
}
