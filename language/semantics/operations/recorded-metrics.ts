/**
 * The metrics that the runs of an experiment record. Metrics of the workers' own models cost an evaluation for each worker,
 * so they are left out unless the experiment needs them. So are those of the hardware, which no run changes.
 */

import type { Catalog } from '../../../runtime/api/descriptor.ts';
import { HARDWARE_METRICS } from '../../../runtime/api/metrics.ts';
import { OWN_METRICS } from '../../../runtime/api/own-metrics.ts';
import type { Experiment } from '../../../runtime/api/plan.ts';
import type { MetricInfo } from '../../../runtime/api/run.ts';
import { keepsOwnModels } from '../../../runtime/bodies/methods/checks/keeps-own-models.ts';
import { bodiesIn } from '../../../runtime/bodies/watch/measures-in.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { referredName } from '../names/referred-name.ts';
import { metricsAt, metricsOf } from './metrics-of.ts';

const isOwn = (metric: MetricInfo): boolean => OWN_METRICS.some((one) => one === metric);

export function recordedMetrics(
  node: ast.Experiment,
  planned: Pick<Experiment, 'run' | 'axes'>,
  catalog: Catalog,
): { readonly metrics: readonly MetricInfo[]; readonly ownMetrics?: true } {
  const names = new Set(nodesIn(node).filter(ast.isNameReference).map(referredName));
  const read = metricsAt(node, catalog).filter(({ name }) => names.has(name));
  const isRead = (metrics: readonly MetricInfo[]): boolean => read.some((metric) => metrics.includes(metric));
  const hardware: readonly MetricInfo[] = HARDWARE_METRICS;
  const all = metricsOf(node, catalog).filter((metric) => !hardware.includes(metric) || isRead([metric]));
  const [own, others] = [all.filter(isOwn), all.filter((metric) => !isOwn(metric))];
  if (own.length === 0) return { metrics: others };
  // Result sentences and default charts report the first loss among the metrics.
  if ([...bodiesIn(planned).keys()].some(keepsOwnModels)) return { metrics: [...own, ...others], ownMetrics: true };
  return isRead(own) ? { metrics: [...others, ...own], ownMetrics: true } : { metrics: others };
}
