/** What the cautions on the test samples share. They change no winner. */
import type { Reported } from '../answers/selection.ts';
import { hasTestCases } from '../question/test-cases.ts';
import { type FinishedPoint, meanOf } from '../results/finished-points.ts';
import { type TestMetric, testMetricsOf, testValueOf } from './test-metrics.ts';

/** Shorter runs are not expected to learn. */
const MIN_STEPS = 20;

/** The test metrics for which some run has a result. Test cases are no models to be judged. */
export function measuredTestMetrics({ study, tried }: Reported): readonly TestMetric[] {
  const isMeasured = (name: TestMetric): boolean =>
    tried.some(({ runs }) => runs.some((run) => testValueOf(run, name) !== undefined));
  return hasTestCases(study) ? [] : testMetricsOf(study.experiment).filter(isMeasured);
}

/** Leaves out the trials that a search has ended early. */
export const completePoints = (points: readonly FinishedPoint[]): readonly FinishedPoint[] =>
  points.filter(({ runs }) => !runs.some(({ isStopped }) => isStopped));

export const hasTrained = ({ points, isPartial }: Reported): boolean =>
  !isPartial && completePoints(points).some((point) => Number(meanOf(point, 'steps')) >= MIN_STEPS);
