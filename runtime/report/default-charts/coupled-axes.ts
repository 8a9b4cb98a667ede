/** Decides which rows of coupled axes, as in `vary (n, size) = [...]`, a default chart may put into one series. */
import type { Value } from '../../api/expr.ts';
import { expressionsOf } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import { namesRead } from '../../base/expr/walk.ts';
import { countCombinations } from '../charts/chart-groups.ts';
import type { Results } from '../results/results.ts';

/** How the other axes of a tuple change with one of them. Constant axes are in neither list. */
export interface Coupling {
  /** Amounts that it determines, as the number of ranks determines the size in weak scaling, and mere labels. */
  readonly following: readonly string[];
  /** Axes that need a series per value. */
  readonly separating: readonly string[];
}

export function couplingOf(x: string, { run, columns }: Experiment, { grid }: Results): Coupling {
  const others = grid.companions(x).filter((axis) => axis !== x && grid.valuesOf(axis).length > 1);
  const read = namesRead(expressionsOf(run), columns);
  // Results without their experiment read no axis.
  const isLabel = (axis: string): boolean => !read.has(axis) && grid.companions(x).some((one) => read.has(one));
  const isDetermined = (axis: string): boolean => countCombinations(grid, [x, axis]) === grid.valuesOf(x).length;
  // Where another number varies at only some values of x, x determines the rest by coincidence.
  const free = others.filter((axis) => !isDetermined(axis) && !isLabel(axis) && differInAmounts(grid.valuesOf(axis)));
  const isRegular =
    free.length === 0 ||
    countCombinations(grid, [x, ...free]) === grid.valuesOf(x).length * countCombinations(grid, free);
  const following = others.filter(
    (axis) => isDetermined(axis) && (isLabel(axis) || (isRegular && differInAmounts(grid.valuesOf(axis)))),
  );
  return { following, separating: others.filter((axis) => !following.includes(axis)) };
}

/** Results whose charts give the separating axes their own series. */
export const withComparableSeries = (results: Results, experiment: Experiment): Results => ({
  ...results,
  axesAlong(axis) {
    const { separating } = couplingOf(axis, experiment, results);
    return results.grid.companions(axis).filter((one) => !separating.includes(one));
  },
});

/** Whether only numbers differ, as between `torus(4, 4)` and `torus(8, 8)`. */
export const differInAmounts = (values: readonly Value[]): boolean => new Set(values.map(withoutAmounts)).size === 1;

function withoutAmounts(value: Value): string {
  if (typeof value === 'number') return '';
  if (Array.isArray(value)) return String([...new Set(value.map(withoutAmounts))]);
  if (typeof value !== 'object' || value === null || !('kind' in value)) return JSON.stringify(value);
  const args = Object.entries(value.args).map(([name, arg]) => [name, withoutAmounts(arg)]);
  return `${value.kind}(${args.filter(([, rest]) => rest !== '').sort()})`;
}
