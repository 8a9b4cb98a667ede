/** Follows the steps between two tests of `until ... every`, so that a result can give the range of its arrival. */
import { isOnDevice } from '../../../api/device/vectors.ts';
import { OPTIONAL_METRICS } from '../../../api/optional-metrics.ts';
import { TRAINING_METRICS, type UntestedSteps } from '../../../api/training.ts';
import type { ObservedRun, RunEnd } from './observer.ts';

export interface TestGap {
  /** The test of this step has failed. */
  restart(step: number): void;
  /** This step would have been tested without the interval. */
  skip(step: number): void;
  before(end: RunEnd): UntestedSteps;
}

/** Equivalent methods differ by rounding errors. */
const CHECKSUM_DIGITS = 9;

export function createTestGap(run: ObservedRun): TestGap {
  const { meter, training } = run;
  const records = [...TRAINING_METRICS, ...OPTIONAL_METRICS, ...meter.metrics];
  const costs = new Set(
    records.flatMap((metric) => ('isCumulative' in metric && metric.isCumulative ? metric.name : [])),
  );
  const indices = meter.metrics.flatMap(({ name }, i) => (costs.has(name) ? i : []));
  const names = ['steps', ...indices.map((i) => meter.metrics[i].name)];
  function costsAt(step: number): readonly number[] {
    if (!run.isMeasured) meter.measureProgress(step);
    return [step, ...indices.map(meter.valueAt)];
  }
  let tested: readonly number[] = [0];
  let samples: (readonly number[])[] = [];
  let firstSkipped = 0;
  let nSkipped = 0;
  let checksum = 0;
  return {
    restart(step) {
      tested = costsAt(step);
      samples = [];
      nSkipped = 0;
      checksum = 0;
    },
    skip(step) {
      if (nSkipped++ === 0) firstSkipped = step;
      const { x, nRows } = training.optimizerRun;
      const isPowerOfTwo = (nSkipped & (nSkipped - 1)) === 0;
      if (!isPowerOfTwo) return;
      samples.push(costsAt(step));
      // Reading a device would wait for it.
      checksum += step * (isOnDevice(x) ? 1 : weightedMagnitude(x, x.length / nRows));
    },
    before({ step, hasArrived }) {
      if (nSkipped === 0 || (hasArrived && firstSkipped === step)) return {};
      const known = [...names.keys()].filter((i) => [tested, ...samples].every((values) => Number.isFinite(values[i])));
      return {
        after: Object.fromEntries(known.map((i) => [names[i], tested[i]])),
        samples: Object.fromEntries(known.map((i) => [names[i], samples.map((values) => values[i])])),
        ...(Number.isFinite(checksum) && { checksum: Number(checksum.toPrecision(CHECKSUM_DIGITS)) }),
      };
    },
  };
}

/** A norm would be the same for all iterates on a sphere. */
function weightedMagnitude(x: Float64Array, length: number): number {
  let sum = 0;
  for (let i = 0; i < length; i++) sum += (i + 1) * Math.abs(x[i]);
  return sum;
}
