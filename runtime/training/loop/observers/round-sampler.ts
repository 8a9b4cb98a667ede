/**
 * Samples a run after the steps that complete a communication, for its curve over rounds and bytes. As long as each step
 * completes its own, the regular samples serve for both curves.
 */
import type { StepSamples } from '../../../api/training.ts';
import { followAxis } from '../axis-position.ts';
import type { ObservedRun } from './observer.ts';
import { type Sample, type SampleFormat, withSamples } from './samples.ts';

export interface RoundOptions {
  /** The desired number of steps between two samples. */
  readonly stride: number;
  /** With more samples, every second one is dropped. */
  readonly maxSamples: number;
  /** The step at which the run is expected to end at the latest. */
  lastStep(step: number): number;
  /** Makes the sample of the current step, which has been measured. */
  sampleAt(step: number): Sample;
}

export interface RoundSampler {
  /** Must be called at each step. Returns whether it wants the step to be measured. */
  prepare(step: number): boolean;
  observe(step: number): void;
  hasCompleted(step: number): boolean;
  /** `undefined` if it would equal `curve`. `others` are further samples of completed communications. */
  curveBeside(curve: StepSamples, others: readonly Sample[], format: SampleFormat): StepSamples | undefined;
}

export function createRoundSampler(
  run: ObservedRun,
  { stride, maxSamples, lastStep, sampleAt }: RoundOptions,
): RoundSampler {
  const position = followAxis(run.training, 'communicationRounds');
  /** The first step that has not completed its own communication. */
  let irregularFrom: number | undefined;
  let nCompleted = -1;
  /** Steps between two completions. The first round is not compared, because it includes any delay. */
  let gap = 1;
  let isPeriodic = true;
  let thinning = 1;
  let samples: (Sample & { readonly index: number })[] = [];
  let latest: Sample | undefined;
  let wanted: 'regular' | 'latest' | undefined;

  /** With random gaps it is a power of two, so that the seeds have samples in common. */
  function roundsPerSample(step: number): number {
    const count = isPeriodic ? Math.floor(stride / gap) : 2 ** Math.floor(Math.log2((stride * nCompleted) / step));
    return thinning * Math.max(1, count);
  }

  return {
    prepare(step) {
      const length = step - position.step;
      const hasCompleted = position.update(step);
      wanted = undefined;
      if (!hasCompleted || run.training.payload?.isInFlight()) irregularFrom ??= step;
      if (!hasCompleted) return false;
      nCompleted++;
      if (nCompleted > 2 && length !== gap) isPeriodic = false;
      gap = isPeriodic ? length : Math.max(gap, length);
      if (irregularFrom === undefined) return false;
      if (nCompleted % roundsPerSample(step) === 0) wanted = 'regular';
      else if (step + 2 * gap > lastStep(step)) wanted = 'latest';
      return wanted !== undefined;
    },
    observe(step) {
      if (!wanted || !run.isMeasured) return;
      latest = sampleAt(step);
      if (wanted === 'regular') samples.push({ ...latest, index: nCompleted });
      if (samples.length <= maxSamples) return;
      thinning *= 2;
      samples = samples.filter(({ index }) => index % roundsPerSample(step) === 0);
    },
    hasCompleted: (step) => step === position.step,
    curveBeside({ steps, values }, others, format) {
      if (irregularFrom === undefined) return undefined;
      const count = steps.findLastIndex((step) => step < Number(irregularFrom)) + 1;
      const columns = Object.entries(values).map(([name, column]) => [name, column.slice(0, count)]);
      const regular = { steps: steps.slice(0, count), values: Object.fromEntries(columns) };
      return withSamples(regular, [...samples, ...(latest ? [latest] : []), ...others], {
        ...format,
        isAtRounds: true,
      });
    },
  };
}
