/** Finds the settings whose best value is at an end of the searched range, so that the optimum may lie outside of it. */

import { min } from 'simple-statistics';
import type { Expr } from '../../api/expr.ts';
import { expressionsOf } from '../../api/operations.ts';
import type { AxisGroup, Experiment } from '../../api/plan.ts';
import type { SearchResult } from '../../api/report.ts';
import { rowsOf } from '../../base/expr/axis-values.ts';
import { subexpressions } from '../../base/expr/walk.ts';
import { equalWithinRounding } from '../../base/numbers/rounding.ts';
import { placeOf } from '../../search/space.ts';
import { judgeTrial } from './judge-trial.ts';
import { isValid, type RankedTrial } from './rank-trials.ts';
import type { SearchedSpace } from './searched-space.ts';

/** Share of a continuous range that counts as its end. */
const END = 0.02;
/** The names that problems give to the factors of their penalties. */
const PENALTIES = ['regularization', 'l1', 'lambda'];

/** Choices have no ends, and in a list of two numbers each is one. A wider range cannot help a setting without an effect. */
export function axesAtEnds(
  search: Experiment,
  best: RankedTrial,
  trials: readonly RankedTrial[],
  { space, groups, pointOf }: SearchedSpace,
  isRace = false,
): NonNullable<SearchResult['atEnds']> {
  // The first runs of all trials share a seed. In a race, a setting also matters if it changes only the time.
  const resultOf = ({ records: [run] }: RankedTrial): readonly number[] =>
    isRace && run.type === 'summary' ? Object.values(run.metrics).map(Number) : judgeTrial(search, run).values;
  return placeOf(space, pointOf(best.axes)).flatMap((share, i) => {
    const axis = space.axes[i];
    if (axis.form === 'choices' || (axis.form === 'ordered' && axis.count < 3)) return [];
    const margin = axis.form === 'ordered' ? 0 : END;
    const end = share <= margin ? 'lower' : share >= 1 - margin ? 'upper' : undefined;
    if (end === 'lower' && startsSwitchedOff(groups[i], search)) return [];
    const { name } = groups[i].axes[0];
    return end && mayHaveEffect(name, best, trials, resultOf) ? [{ axis: name, end } as const] : [];
  });
}

/**
 * Whether the range starts at 0 for a penalty or for an argument of an optimizer, such as a momentum, so that nothing lies
 * below it. The exponent in `sgd(10 ^ e)` and the argument of a written optimizer can be negative.
 */
function startsSwitchedOff(group: AxisGroup, { run, columns, axes }: Experiment): boolean {
  const { searched } = group;
  const lowest = searched?.form === 'between' ? searched.from : min(rowsOf(group).map(([value]) => Number(value)));
  if (lowest !== 0) return false;
  const choices = axes.flatMap((line) => (line.searched?.form === 'values' && line.searched.choices?.flat()) || []);
  return [...expressionsOf(run), ...columns.map(({ expr }) => expr), ...choices]
    .flatMap(subexpressions)
    .flatMap((part) => (part.op === 'kind' && !part.body ? nonNegativeArguments(part) : []))
    .some((argument) => argument.op === 'name' && argument.name === group.axes[0].name);
}

function nonNegativeArguments({ category, args }: Extract<Expr, { op: 'kind' }>): readonly Expr[] {
  if (category === 'optimizer') return Object.values(args);
  return category === 'problem' ? PENALTIES.flatMap((name) => args[name] ?? []) : [];
}

/** The evidence is the trials that differ from the best one only in this setting, or else all that differ in it. */
function mayHaveEffect(
  name: string,
  best: RankedTrial,
  trials: readonly RankedTrial[],
  resultOf: (trial: RankedTrial) => readonly number[],
): boolean {
  const others = trials.filter(({ axes }) => axes[name] !== best.axes[name]);
  const twins = others.filter(({ axes }) =>
    Object.keys(best.axes).every((key) => key === name || axes[key] === best.axes[key]),
  );
  const own = resultOf(best);
  const differs = (trial: RankedTrial): boolean =>
    !isValid(trial) || resultOf(trial).some((value, k) => !equalWithinRounding(value, own[k]));
  return others.length === 0 || (twins.length > 0 ? twins : others).some(differs);
}
