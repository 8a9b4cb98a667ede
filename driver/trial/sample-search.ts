/** Replaces a search by a sweep over the lowest, a middle and the highest value of each searched axis. */
import type { Value } from '../../runtime/api/expr.ts';
import type { AxisGroup, Experiment } from '../../runtime/api/plan.ts';
import { rowsOf, toAxisValue } from '../../runtime/base/expr/axis-values.ts';
import { exprOfValue } from '../../runtime/base/expr/expr-of-value.ts';
import { createGrid } from '../../runtime/base/expr/grid.ts';
import { rowAt } from '../../runtime/base/expr/row-at.ts';
import { pointAt } from '../../runtime/search/space.ts';

/** Other experiments stay as they are. A search is tried with its first seed, which leaves each run more steps. */
export function sampleSearch(experiment: Experiment): Experiment {
  const { search, ...others } = experiment;
  return search ? { ...others, axes: experiment.axes.map(sampledGroup), repeat: 1 } : experiment;
}

function sampledGroup(group: AxisGroup): AxisGroup {
  if (!group.searched) return group;
  return { ...group, values: { form: 'list', rows: sampledRows(group).map((row) => row.map(exprOfValue)) } };
}

/** Choices without an order, such as optimizers, are all kept. */
function sampledRows(group: AxisGroup): readonly (readonly Value[])[] {
  const { searched } = group;
  if (searched?.form === 'between') {
    const space = { axes: [{ ...searched, form: 'range' as const }] };
    const values = [0, 0.5, 1].map((share) => Number(pointAt(space, [share])[0]));
    return [...new Set(values)].map((value) => [value]);
  }
  const rows = rowsOf(group);
  if (rows.length <= 3 || !rows.every((row) => row.length === 1 && typeof row[0] === 'number')) return rows;
  const sorted = rows.toSorted(([a], [b]) => Number(a) - Number(b));
  return [sorted[0], sorted[sorted.length >> 1], sorted[sorted.length - 1]];
}

/**
 * The rows of searched choices such as `momentum(lr: rate)` are only examples. This lists all points in one group, in
 * which each choice has the values of its point.
 */
export function withChoicesAtPoints(experiment: Experiment): Experiment {
  const { axes: groups } = experiment;
  if (!groups.some(({ searched }) => searched?.form === 'values' && searched.choices)) return experiment;
  const { nPoints, axes, valueAt } = createGrid(groups);
  const rows = Array.from({ length: nPoints }, (_, point) => {
    const values = Object.fromEntries(axes.map(({ name }) => [name, toAxisValue(valueAt(point, name) as Value)]));
    return groups.flatMap((group) => rowAt(group, values));
  });
  return { ...experiment, axes: [{ axes, values: { form: 'list', rows } }] };
}
