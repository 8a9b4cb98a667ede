/** What the record of a metric says about its direction, and whether it is a cost that grows during a run. */

import { isOperation } from '../../api/operations.ts';
import { OPTIONAL_METRICS } from '../../api/optional-metrics.ts';
import type { Experiment, MetricTraits } from '../../api/plan.ts';
import type { MetricInfo } from '../../api/run.ts';
import { PAYLOAD_METRICS, TEAM_METRICS, TIME_METRICS, TRAINING_METRICS } from '../../api/training.ts';
import { metricDirection } from '../../charts/drawing/metric-direction.ts';
import { isUnranked } from '../question/sampling.ts';

export const OF_TRAINING: readonly MetricInfo[] = [
  ...TRAINING_METRICS,
  ...TIME_METRICS,
  ...PAYLOAD_METRICS,
  ...TEAM_METRICS,
  ...OPTIONAL_METRICS,
];

export function traitsOf(name: string, experiment: Experiment): MetricTraits {
  if (isUnranked(name, experiment)) return {};
  const { traits } = experiment;
  if (!traits) return migratedTraits(name, experiment);
  return Object.hasOwn(traits, name) ? traits[name] : {};
}

/** Plans up to version 0.5.0 have no traits. Their metrics keep the direction that those versions took from the name. */
function migratedTraits(name: string, { run, measures, columns }: Experiment): MetricTraits {
  if (columns.some((column) => column.name === name)) return {};
  const isBuiltIn = isOperation('train', run) && !measures?.includes(name);
  const record = isBuiltIn && OF_TRAINING.find((metric) => metric.name === name);
  if (record) return record;
  const better = metricDirection({ label: name, unit: '' });
  return better ? { better } : {};
}
