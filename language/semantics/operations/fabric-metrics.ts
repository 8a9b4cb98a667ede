/** The metrics of the network and of other jobs, which every operation with such lines has. */
import type { MetricInfo } from '../../../runtime/api/run.ts';
import type * as ast from '../../generated/ast.ts';
import { declarationsNamed } from '../names/declaration-index.ts';
import { besideLines } from './collective-words.ts';
import { METRIC_GROUPS } from './metric-groups.ts';

export const hasNetwork = ({ statements }: ast.Experiment): boolean =>
  statements.some((line) => 'topology' in line && line.topology !== undefined);

/** Adds `slowdown` with a `beside` line, and `switches` and `cables` with a network, unless these mean something else. */
export function withFabricMetrics(experiment: ast.Experiment, metrics: readonly MetricInfo[]): readonly MetricInfo[] {
  const isFree = ({ name }: MetricInfo): boolean =>
    !metrics.some((metric) => metric.name === name) && declarationsNamed(experiment, name).length === 0;
  return [
    ...metrics,
    ...(besideLines(experiment).length > 0 ? METRIC_GROUPS.beside.metrics : []),
    ...(hasNetwork(experiment) ? METRIC_GROUPS.hardware.metrics.filter(isFree) : []),
  ];
}
