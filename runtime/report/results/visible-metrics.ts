/** Axes and columns hide the metrics of the same name. Records keep those metrics for the answers. */
import type { Experiment } from '../../api/plan.ts';

export function takenNames({ axes, columns }: Experiment): ReadonlySet<string> {
  return new Set([...axes.flatMap((group) => group.axes), ...columns].map(({ name }) => name));
}

/** The metrics that expressions can read. */
export function visibleMetrics(experiment: Experiment): Experiment['metrics'] {
  const taken = takenNames(experiment);
  return experiment.metrics.filter(({ name }) => !taken.has(name));
}

/** The metrics that tables show. A computed call is shown by the column that contains it. */
export function shownMetrics(experiment: Experiment): Experiment['metrics'] {
  return visibleMetrics(experiment).filter(({ name }) => !experiment.computed?.some((call) => call.name === name));
}
