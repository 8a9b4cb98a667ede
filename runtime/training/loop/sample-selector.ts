/** Applies the samples that a method selects to its problem, and counts them for `epochs` and the simulated time. */
import type { Pace } from '../../api/clock.ts';
import type { Problem, SampleSelection } from '../../api/problem.ts';

export interface SampleSelector {
  select(worker: number, selection: SampleSelection | undefined): void;
  /** The number of selected samples; 0 while the problem uses its own batch. */
  nSelected(): number;
  /** The number of all training samples. */
  readonly nSamples: number;
  /** The time of a gradient is that of the problem's own batch, and is proportional to the number of samples. */
  scaled(pace: Pace): Pace;
}

export function createSampleSelector({ local, data }: Problem, nWorkers: number): SampleSelector {
  const { select, count, epochsPerGradient, samples } = local ?? {};
  const nSamples = (samples?.().data ?? data)?.nSamples;
  if (!select || !count || !epochsPerGradient || !nSamples)
    throw new Error('expected a problem whose samples can be selected');
  const batchSizes = Array.from({ length: nWorkers }, (_, worker) => Math.round(epochsPerGradient(worker) * nSamples));
  let nSelected = 0;
  return {
    nSamples,
    nSelected: () => nSelected,
    select(worker, selection) {
      nSelected = typeof selection === 'number' ? selection || count(worker) : (selection?.length ?? 0);
      select(selection);
    },
    scaled(pace) {
      const { gradient } = pace;
      if (!gradient) return pace;
      return {
        ...pace,
        gradient: (worker, step) => gradient(worker, step, nSelected > 0 ? nSelected / batchSizes[worker] : 1),
      };
    },
  };
}
