/**
 * Evaluates a condition at a point with more detail than a boolean: the margin by which it holds, and the measured
 * value on the left of the comparison that decides.
 */

import type { BinaryOperator, Expr, Value } from '../api/expr.ts';
import type { Column } from '../api/plan.ts';
import type { SeedDifference } from '../api/report.ts';
import { asBoolean, EvaluationError, evaluate } from '../base/expr/evaluate.ts';
import { OPERATORS } from '../base/expr/operators.ts';
import { type Missing, NoValue, type PointScope } from '../base/expr/point-scope.ts';
import { sameValue } from '../base/expr/same-value.ts';
import { compareTolerantly } from '../base/expr/tolerant.ts';
import { namesIn } from '../base/expr/walk.ts';
import { equalWithinRounding } from '../base/numbers/rounding.ts';
import { type Comparison, decidingSides, holdsFor } from './statistics/bounds.ts';
import type { DifferenceAt } from './statistics/seed-noise.ts';

export type Assessment =
  | {
      readonly known: true;
      readonly holds: boolean;
      /** Difference of both sides relative to the larger one; negative or 0 if the condition does not hold. */
      readonly margin: number;
      /** Left side of the deciding comparison; `null` if it has no finite number. */
      readonly measured: number | null;
      /** Right side of that comparison. */
      readonly limit?: number;
      /** Whether that comparison is exact, and its sides differ only by rounding. */
      readonly isByRounding?: true;
      /** Its right side, unless it is constant. */
      readonly against?: number;
      readonly unit: string;
      /** Left sides of the other comparisons of an `and` or `or`. */
      readonly others?: readonly Amount[];
      /** Of the deciding comparison, over seeds. */
      readonly difference?: SeedDifference;
      /** Whether `holds` depends on a comparison that is within the noise of the seeds. */
      readonly isWithinNoise?: boolean;
      /** Present if the condition holds at the likely values of a plan, but not at this end of their ranges. */
      readonly atEnds?: Assessment;
      /** Present if a side is only a bound, because this value is missing. */
      readonly bounded?: Missing;
    }
  | {
      /** A value is missing, so the condition is undecided. */
      readonly known: false;
      /** `pending`: the run has not finished; `missing`: there will be no value. */
      readonly reason: 'pending' | 'missing';
      /** The message of an error, if that is the reason. */
      readonly missing: Missing | string;
    };

export type Known = Extract<Assessment, { known: true }>;

export interface Amount {
  readonly value: number;
  readonly limit: number | undefined;
  readonly unit: string;
}

/** Missing values do not matter if the other side of an `and` or `or` decides. */
export function assess(
  condition: Expr,
  scope: PointScope,
  columns: readonly Column[],
  differenceAt?: DifferenceAt,
): Assessment {
  try {
    return assessKnown(condition, scope, columns, differenceAt);
  } catch (error) {
    if (error instanceof NoValue)
      return byBounds(condition, scope, error.missing, differenceAt) ?? undecided(error.missing);
    if (error instanceof EvaluationError) return undecided(error.message);
    throw error;
  }
}

/** A comparison that has the same verdict whatever an incomplete run would have measured. */
function byBounds(
  condition: Expr,
  scope: PointScope,
  missing: Missing,
  differenceAt: DifferenceAt | undefined,
): Known | undefined {
  if (!missing.isLost || condition.op !== 'binary' || !isComparison(condition.operator)) return undefined;
  const sides = decidingSides(condition, scope);
  if (!sides) return undefined;
  const found = compareSides(condition, ...sides);
  const isShown = Number.isFinite(sides[1]) && namesIn(condition.right).size > 0;
  // The recorded costs are lower bounds for each seed, so their noise is the noise of the bound.
  const difference = differenceAt?.(condition, scope.index);
  const noise = difference && sides.every(Number.isFinite) && { difference, isWithinNoise: difference.isWithinNoise };
  return { ...found, ...(isShown && { against: sides[1] }), ...noise, bounded: missing };
}

function undecided(missing: Missing | string): Assessment {
  const isPending = typeof missing === 'object' && missing.reason === 'pending';
  return { known: false, reason: isPending ? 'pending' : 'missing', missing };
}

/** The assessment closer to failing: missing values first, then false conditions, then smaller margins. */
export function worse(a: Assessment, b: Assessment): Assessment {
  return compare(a, b) <= 0 ? a : b;
}

function assessKnown(
  condition: Expr,
  scope: PointScope,
  columns: readonly Column[],
  differenceAt: DifferenceAt | undefined,
): Assessment {
  const ofPart = (part: Expr, at = scope): Assessment => assess(part, at, columns, differenceAt);
  if (condition.op === 'binary') {
    const { operator, left, right } = condition;
    if (operator === 'and' || operator === 'or') {
      const sides = [ofPart(left), ofPart(right)] as const;
      return operator === 'and' ? both(...sides) : negate(both(negate(sides[0]), negate(sides[1])));
    }
    if (isComparison(operator)) {
      const missing = scope.firstMissing(right, left);
      if (missing) return byBounds(condition, scope, missing, differenceAt) ?? undecided(missing);
      const limit = evaluate(right, scope);
      const found = compareSides(condition, evaluate(left, scope), limit);
      const isShown = typeof limit === 'number' && Number.isFinite(limit) && namesIn(right).size > 0;
      const shown = isShown ? { ...found, against: limit } : found;
      const isOrder = operator !== '==' && found.measured !== null;
      const difference = isOrder ? differenceAt?.(condition, scope.index) : undefined;
      return difference ? { ...shown, difference, isWithinNoise: difference.isWithinNoise } : shown;
    }
  }
  if (condition.op === 'unary' && condition.operator === 'not') return negate(ofPart(condition.value));
  if (condition.op === 'at') {
    const axes = Object.entries(condition.axes).map(([axis, value]) => [axis, evaluate(value, scope)] as const);
    return ofPart(condition.target, scope.at(Object.fromEntries(axes)));
  }
  if (condition.op === 'name') {
    const column = columns.find(({ name }) => name === condition.name);
    if (column) return ofPart(column.expr);
  }
  return yesOrNo(asBoolean(evaluate(condition, scope), 'expect'));
}

/** Combines both sides of an `and`: a false side decides even if the other is undecided. */
function both(a: Assessment, b: Assessment): Assessment {
  if (a.known && b.known) {
    const [decides, other] = compare(a, b) <= 0 ? [a, b] : [b, a];
    const others = [...(decides.others ?? []), ...figuresOf(other)];
    // One side that is clearly false decides; both must be clear for the whole to hold.
    const isWithinNoise = decides.holds
      ? a.isWithinNoise || b.isWithinNoise
      : [a, b].every((side) => side.holds || side.isWithinNoise);
    return { ...decides, ...(others.length > 0 && { others }), isWithinNoise };
  }
  const [known, unknown] = a.known ? [a, b] : [b, a];
  if (known.known && !known.holds) return known;
  if (known.known) return unknown;
  // If both are undecided, a pending run may still decide.
  return !a.known && a.reason === 'pending' ? a : b;
}

function figuresOf({ measured, limit, unit, others = [] }: Known): readonly Amount[] {
  return measured === null ? others : [{ value: measured, limit, unit }, ...others];
}

function negate(a: Assessment): Assessment {
  return a.known ? { ...a, holds: !a.holds, margin: -a.margin } : a;
}

const isComparison = (operator: BinaryOperator): boolean => OPERATORS[operator]?.isComparison === true;

function compareSides(comparison: Comparison, left: Value, right: Value): Known {
  const { operator, isTolerant, unit = '' } = comparison;
  if (typeof left !== 'number' || typeof right !== 'number') {
    return yesOrNo(
      isTolerant ? compareTolerantly(operator, left, right) : sameValue(left, right) === (operator === '=='),
    );
  }
  const holds = holdsFor(comparison, [left, right]);
  const scale = Math.max(Math.abs(left), Math.abs(right)) || 1;
  const distance = marginOf(operator, (left - right) / scale);
  // Infinite values have no relative distance.
  const margin = Number.isNaN(distance) ? yesOrNoMargin(holds) : distance;
  const byRounding = !isTolerant &&
    left !== right &&
    equalWithinRounding(left, right) && { isByRounding: true as const };
  return {
    known: true,
    holds,
    margin,
    measured: Number.isFinite(left) ? left : null,
    limit: right,
    unit,
    ...byRounding,
  };
}

function marginOf(operator: BinaryOperator, above: number): number {
  if (operator === '==') return -Math.abs(above);
  if (operator === '!=') return Math.abs(above);
  return operator.startsWith('<') ? -above : above;
}

function yesOrNo(holds: boolean): Known {
  return { known: true, holds, margin: yesOrNoMargin(holds), measured: null, unit: '' };
}

const yesOrNoMargin = (holds: boolean): number => (holds ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY);

function compare(a: Assessment, b: Assessment): number {
  return rank(a) - rank(b) || (a.known && b.known && a.margin !== b.margin ? a.margin - b.margin : 0);
}

function rank(a: Assessment): number {
  if (a.known) return a.holds ? 3 : 1;
  return a.reason === 'missing' ? 0 : 2;
}
