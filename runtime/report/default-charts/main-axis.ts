/** Chooses the axis along which a sweep has most to show. */

import { isOperation } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import type { ReportColumn } from '../../api/report.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { countCombinations } from '../charts/chart-groups.ts';
import type { Results } from '../results/results.ts';
import { couplingOf } from './coupled-axes.ts';
import type { DrawnSweep } from './row-axis.ts';

/** The axis with most numbers, or else with most values; `undefined` if nothing varies. */
export function mainAxis(experiment: Experiment, results: Results): ReportColumn | undefined {
  const sizes = results.grid.axes.filter((axis) => isMessageSize(axis, experiment));
  const count = ({ name }: ReportColumn): number => results.grid.valuesOf(name).length;
  const rank = (axis: ReportColumn): number => Number(isScale({ axis, experiment, results }));
  // The message size decides the criterion, so the order of the lines must not break its ties.
  const size = ({ name }: ReportColumn): number =>
    Number(sizes.some((axis) => results.grid.companions(name).includes(axis.name)));
  return results.grid.axes
    .filter((axis) => count(axis) > 1)
    .toSorted((a, b) => rank(b) - rank(a) || count(b) - count(a) || size(b) - size(a))[0];
}

export const isMessageSize = (axis: ReportColumn | undefined, { run }: Experiment): boolean =>
  isOperation('allreduce', run) && axis?.unit === 'B' && namesIn(run.size).has(axis.name);

/** The mean number of points in a series over this axis. */
export function seriesLength({ axis, experiment, results }: DrawnSweep): number {
  const { grid } = results;
  const { separating } = couplingOf(axis.name, experiment, results);
  if (separating.length === 0) return grid.valuesOf(axis.name).length;
  return countCombinations(grid, [axis.name, ...separating]) / countCombinations(grid, separating);
}

/** Whether an axis has at least three numbers, and comparable points that a line can connect. */
export function isScale(sweep: DrawnSweep): boolean {
  const values = sweep.results.grid.valuesOf(sweep.axis.name);
  return values.length > 2 && values.every((value) => typeof value === 'number') && seriesLength(sweep) >= 2;
}
