/** The test metrics of a problem, unless the file has given their names another meaning. */
import type { Experiment } from '../../api/plan.ts';
import { visibleMetrics } from '../results/visible-metrics.ts';

/** Also matches inside the name of an extreme over the steps. */
export const TEST_METRIC = /\b(?:test|ownTest)[A-Z]\w*/;

const TEST_METRICS = ['testAccuracy', 'testLoss'] as const;

export type TestMetric = (typeof TEST_METRICS)[number];

export function testMetricsOf(experiment: Experiment): readonly TestMetric[] {
  const visible = visibleMetrics(experiment).map(({ name }) => name);
  const redefined = [...(experiment.measures ?? []), ...experiment.derived.map(({ name }) => name)];
  return TEST_METRICS.filter((name) => visible.includes(name) && !redefined.includes(name));
}
