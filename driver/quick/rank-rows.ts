/**
 * Ranks the rows of a `vary` line in the order in which a quick run adds them. Of numbers these are the first, middle
 * and last row and those that the file names (`time[size: 1 MiB]`); of kinds and words all rows.
 */
import type { Value } from '../../runtime/api/expr.ts';
import type { AxisGroup, Experiment } from '../../runtime/api/plan.ts';
import { createNormalizer } from '../../runtime/base/expr/normal-form.ts';
import { sameValue } from '../../runtime/base/expr/same-value.ts';
import { subexpressions } from '../../runtime/base/expr/walk.ts';
import { expressionsOf } from '../expressions-of.ts';
import { constant } from './constant.ts';

export interface Candidate {
  readonly row: number;
  /** Smaller ranks are added first; 0 is always included. */
  readonly rank: number;
}

/** Named numbers come before kinds, because other values are compared with them. */
const [FIRST, NAMED, CASE, LAST, MIDDLE] = [0, 1, 2, 3, 4];

export function rankRows(
  group: AxisGroup,
  rows: readonly (readonly Value[])[],
  experiment: Experiment,
): readonly Candidate[] {
  const ranks = new Map<number, number>([[0, FIRST]]);
  const candidate = (row: number, rank: number): void => {
    ranks.set(row, Math.min(rank, ranks.get(row) ?? rank));
  };
  for (const row of rowsReadByName(group, rows, experiment)) candidate(row, NAMED);
  if (rows.every((row) => row.every((cell) => typeof cell === 'number'))) {
    const last = rows.length - 1;
    candidate(last, LAST);
    candidate(Math.floor(last / 2), MIDDLE);
  } else for (const row of rows.keys()) candidate(row, CASE);
  return [...ranks].map(([row, rank]) => ({ row, rank })).sort((a, b) => a.rank - b.rank || a.row - b.row);
}

function rowsReadByName(
  group: AxisGroup,
  rows: readonly (readonly Value[])[],
  experiment: Experiment,
): readonly number[] {
  return group.axes.flatMap(({ name }, column) => {
    const read = valuesReadByName(name, experiment);
    return [...rows.keys()].filter((r) => read.some((value) => isSame(rows[r][column], value)));
  });
}

function valuesReadByName(axis: string, experiment: Experiment): Value[] {
  return expressionsOf(experiment)
    .map(createNormalizer(experiment.columns))
    .flatMap(subexpressions)
    .flatMap((expr) => {
      const value = expr.op === 'at' && Object.hasOwn(expr.axes, axis) ? constant(expr.axes[axis]) : undefined;
      return value === undefined ? [] : [value];
    });
}

/** With a tolerance for rounding errors, like the grid: `3 * 0.1` matches `0.3`. */
const isSame = (a: Value, b: Value): boolean =>
  typeof a === 'number' && typeof b === 'number' ? Math.abs(a - b) <= 1e-9 * Math.abs(a) : sameValue(a, b);
