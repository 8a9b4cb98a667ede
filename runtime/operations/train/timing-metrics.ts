/** The metrics of a training that describe its clock and its network, and so say nothing about its weights. */
import type { Experiment } from '../../api/plan.ts';
import { TIME_METRICS } from '../../api/training.ts';
import { namesIn } from '../../base/expr/walk.ts';

export function timingMetrics({ metrics, watches }: Experiment): ReadonlySet<string> {
  const times = [...TIME_METRICS, ...metrics.filter(({ unit }) => unit === 's')];
  const names = new Set(['wallClock', 'cost', ...times.map(({ name }) => name)]);
  for (const { name, condition, at } of watches) {
    const read = [...namesIn(condition), ...(at ? [at.axis, ...namesIn(at.amount)] : [])];
    if (read.some((one) => names.has(one))) names.add(name);
  }
  return names;
}
