/** Evaluates the test samples only when their loss is read, because a target measures the other metrics at every step. */
import type { Problem, ProblemMetric } from '../../api/problem.ts';
import { finiteOrNull } from './folds.ts';

export interface DeferredTestLoss {
  /** Keeps the iterate of a measurement, which later steps may change. */
  keep(x: Float64Array): void;
  /** Writes the test loss of the kept iterate to `values`. */
  compute(): void;
}

/** `undefined` if `measure` gives all metrics. Otherwise, reading `record.testLoss` computes it. */
export function deferTestLoss(
  { testLoss, dimension }: Problem,
  ofProblem: readonly ProblemMetric[],
  values: Float64Array,
  record: Record<string, number | null>,
): DeferredTestLoss | undefined {
  const place = ofProblem.findIndex(({ name }) => name === 'testLoss');
  if (!testLoss || place < 0) return undefined;
  const kept = new Float64Array(dimension);
  let isPending = false;
  const compute = (): void => {
    if (isPending) values[place] = testLoss(kept);
    isPending = false;
  };
  const get = (): number | null => {
    if (record.diverged) return null;
    compute();
    return finiteOrNull(values[place]);
  };
  Object.defineProperty(record, 'testLoss', { get, set: () => {}, enumerable: true });
  return {
    compute,
    keep(x) {
      kept.set(x);
      isPending = true;
    },
  };
}
