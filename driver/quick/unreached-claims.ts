/**
 * Finds claims that cannot be decided on a grid that `--set` or `--quick` changed: no point meets their `where`, or
 * they need points that were left out. They are reported as skipped.
 */

import type { Expr } from '../../runtime/api/expr.ts';
import type { Claim, Column, Experiment } from '../../runtime/api/plan.ts';
import { beforeRun } from '../../runtime/base/expr/before-run.ts';
import { axesOfFold } from '../../runtime/base/expr/evaluate.ts';
import { createGrid } from '../../runtime/base/expr/grid.ts';
import { createNormalizer } from '../../runtime/base/expr/normal-form.ts';
import { withTolerance } from '../../runtime/base/expr/tolerant.ts';
import { subexpressions } from '../../runtime/base/expr/walk.ts';
import { assess } from '../../runtime/report/claims/assess.ts';
import { constant } from './constant.ts';

/**
 * The reason as a clause; `undefined` for a claim that can be decided. `--quick` has reduced `thinnedAxes`, which
 * therefore do not show what holds for all values; `--set` has reduced `setAxes`.
 */
export function whySkipped(
  claim: Claim,
  experiment: Experiment,
  thinnedAxes: readonly string[] = [],
  setAxes: readonly string[] = [],
): string | undefined {
  if (thinnedAxes.length > 0) {
    const axis = neededAxis(claim, experiment, new Set(thinnedAxes));
    if (axis !== undefined) return `it needs all values of \`${axis}\``;
  }
  const reduced = [...thinnedAxes, ...setAxes];
  const absent = reduced.length > 0 ? absentAxis(claim, experiment, reduced) : undefined;
  if (absent !== undefined) return `it reads a value of \`${absent}\` that was skipped`;
  const filters = everythingRead(rootsOf(claim), experiment.columns).flatMap(
    (part) => (part.op === 'fold' && part.where) || [],
  );
  const conditions = [...(claim.where ? [claim.where] : []), ...filters];
  return conditions.every((where) => isReached(where, experiment)) ? undefined : 'no point satisfies its `where`';
}

/** Also `true` if `where` depends on metrics, which are unknown before the run. */
function isReached(where: Expr, experiment: Experiment): boolean {
  const { grid, scopeAt } = beforeRun(experiment);
  const tolerant = withTolerance(where);
  for (let point = 0; point < grid.nPoints; point++) {
    const met = assess(tolerant, scopeAt(point), experiment.columns);
    if (!met.known || met.holds) return true;
  }
  return false;
}

/** A reduced axis that the claim folds, or reads at a computed value: `argmin(error, over: lr)`, `time[n: n / 2]`. */
function neededAxis(claim: Claim, { columns }: Experiment, thinned: ReadonlySet<string>): string | undefined {
  return everythingRead(rootsOf(claim), columns)
    .flatMap((part) => {
      if (part.op === 'fold') return axesOfFold(part);
      if (part.op !== 'at') return [];
      return Object.keys(part.axes).filter((axis) => constant(part.axes[axis]) === undefined);
    })
    .find((axis) => thinned.has(axis));
}

/** A reduced axis that the claim reads at a value that was left out: `time[n: 8]`. */
function absentAxis(claim: Claim, { axes, columns }: Experiment, thinned: readonly string[]): string | undefined {
  const grid = createGrid(axes);
  for (const part of everythingRead(rootsOf(claim), columns)) {
    if (part.op !== 'at') continue;
    const read = Object.entries(part.axes).filter(([axis]) => thinned.includes(axis));
    const values = read.flatMap(([axis, expr]) => {
      const value = constant(expr);
      return value === undefined ? [] : [[axis, value] as const];
    });
    if (values.length > 0 && grid.replace(0, Object.fromEntries(values)) === undefined) return values[0][0];
  }
  return undefined;
}

const rootsOf = ({ condition, where }: Claim): Expr[] => (where ? [condition, where] : [condition]);

/** All subexpressions, including those of columns that they read. */
const everythingRead = (roots: readonly Expr[], columns: readonly Column[]): Expr[] =>
  roots.map(createNormalizer(columns)).flatMap(subexpressions);
