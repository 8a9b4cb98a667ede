/**
 * Decides comparisons that read incomplete runs, by interval arithmetic. A run that missed its target after 200 steps
 * needs at least 200, and a minimum is at most the smallest value that is known.
 */
import type { BinaryOperator, Expr } from '../../api/expr.ts';
import {
  arithmetic,
  EvaluationError,
  evaluate,
  type FoldExpr,
  type Scope,
  valuesOf,
} from '../../base/expr/evaluate.ts';
import { exprOfValue } from '../../base/expr/expr-of-value.ts';
import { FOLDS } from '../../base/expr/folds.ts';
import { FUNCTIONS } from '../../base/expr/functions.ts';
import { type Missing, NoValue } from '../../base/expr/point-scope.ts';
import { itemsIn } from '../../base/expr/substitute.ts';
import { compareTolerantly } from '../../base/expr/tolerant.ts';
import type { CallExpr } from '../../base/expr/walk.ts';
import { MONOTONIC, MONOTONIC_IN_ITEMS } from './directions.ts';
import { RAW } from './quantities.ts';

export type Comparison = Extract<Expr, { op: 'binary' }>;
export type Bounds = readonly [low: number, high: number];
type Sides = readonly [left: number, right: number];

const INFINITY = Number.POSITIVE_INFINITY;
export const ANY: Bounds = [-INFINITY, INFINITY];

/** The values of both sides of `<`, `<=`, `>` or `>=` that are least favourable to it, if it holds even for them. */
function provenSides(comparison: Comparison, scope: Scope): Sides | undefined {
  const { operator, left, right } = comparison;
  const isLess = operator.startsWith('<');
  const [smaller, larger] = isLess ? [left, right] : [right, left];
  const [, high] = boundsOf(smaller, scope);
  // A diverged run loses against one that arrived, but gives no factor by which it does.
  const missing = isPlainMetric(smaller) && isPlainMetric(larger) ? valueOrMissing(larger, scope) : undefined;
  const low = typeof missing === 'object' && missing.isUnreachable ? INFINITY : boundsOf(larger, scope)[0];
  const sides: Sides = isLess ? [high, low] : [low, high];
  return Number.isFinite(high) && holdsFor(comparison, sides) ? sides : undefined;
}

export const holdsFor = ({ operator, isTolerant }: Comparison, sides: Sides): boolean =>
  isTolerant ? compareTolerantly(operator, ...sides) : arithmetic(operator, ...sides) === true;

/** For each comparison, the two inequalities of which either decides it. */
const DECIDING: Readonly<Partial<Record<BinaryOperator, readonly BinaryOperator[]>>> = {
  '<': ['<', '>='],
  '>=': ['<', '>='],
  '>': ['>', '<='],
  '<=': ['>', '<='],
  '==': ['<', '>'],
  '!=': ['<', '>'],
};

/** Values of both sides with which a comparison has the verdict that it has for all possible values, if there is one. */
export function decidingSides(comparison: Comparison, scope: Scope): Sides | undefined {
  return DECIDING[comparison.operator]
    ?.map((operator) => provenSides({ ...comparison, operator }, scope))
    .find(Boolean);
}

const isPlainMetric = (expr: Expr): boolean =>
  expr.op === 'name' || ((expr.op === 'at' || expr.op === 'fold') && isPlainMetric(expr.target));

/** `undefined` after another error. */
export function valueOrMissing(expr: Expr, scope: Scope): number | Missing | undefined {
  try {
    return Number(evaluate(expr, scope));
  } catch (error) {
    if (error instanceof NoValue) return error.missing;
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}

/** NaN if a run has failed or is pending. */
export function boundsOf(expr: Expr, scope: Scope): Bounds {
  const value = valueOrMissing(expr, scope);
  if (typeof value === 'number') return [value, value];
  if (!value?.isLost) return [Number.NaN, Number.NaN];
  switch (expr.op) {
    case 'name':
      return value.isCensored ? [boundsOf({ op: 'name', name: RAW + expr.name }, scope)[0], INFINITY] : ANY;
    case 'at': {
      const selecting = scope.selecting?.() ?? scope;
      if (Object.values(expr.axes).some((axis) => typeof valueOrMissing(axis, selecting) !== 'number')) return ANY;
      return boundsOf(expr.target, scope.at(valuesOf(expr.axes, selecting)));
    }
    case 'apply':
      return expr.better ? boundsOf(expr.args[0], scope) : ANY;
    case 'unary':
      return expr.operator === '-' ? product([-1, -1], boundsOf(expr.value, scope)) : ANY;
    case 'binary':
      return boundsOfOperator(expr.operator, boundsOf(expr.left, scope), boundsOf(expr.right, scope));
    case 'if':
      return boundsOfBranch(expr, scope);
    case 'index':
      return boundsOfItem(expr, scope);
    case 'call': {
      if (MONOTONIC_IN_ITEMS.has(expr.fn)) return boundsOfListCall(expr, scope);
      const fn = MONOTONIC.has(expr.fn) && FUNCTIONS.find(({ name }) => name === expr.fn);
      return fn
        ? atBothEnds(
            expr.args.map((arg) => boundsOf(arg, scope)),
            (values) => fn.apply(...values),
          )
        : ANY;
    }
    case 'fold':
      return boundsOfFold(expr, scope);
    case 'literal':
    case 'list':
    case 'kind':
    case 'span':
    case 'comprehension':
      return ANY;
  }
}

/** `undefined` if a missing value decides which items there are. */
function itemsOf(list: Expr, scope: Scope): readonly Expr[] | undefined {
  if (list.op === 'list') return list.items;
  try {
    return list.op === 'comprehension' ? itemsIn(list, scope) : undefined;
  } catch (error) {
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}

function boundsOfItem({ target, indices }: Extract<Expr, { op: 'index' }>, scope: Scope): Bounds {
  const item = indices.reduce<Expr | undefined>(
    (list, index) => list && itemsOf(list, scope)?.[Number(valueOrMissing(index, scope))],
    target,
  );
  return item ? boundsOf(item, scope) : ANY;
}

function boundsOfListCall(call: CallExpr, scope: Scope): Bounds {
  const [list, ...others] = call.args;
  const items = itemsOf(list, scope)?.map((item) => boundsOf(item, scope));
  if (!items) return ANY;
  return atBothEnds(items, (values) =>
    Number(valueOrMissing({ ...call, args: [exprOfValue(values), ...others] }, scope)),
  );
}

function boundsOfBranch({ condition, whenTrue, whenFalse }: Extract<Expr, { op: 'if' }>, scope: Scope): Bounds {
  const sides = condition.op === 'binary' && decidingSides(condition, scope);
  const holds = sides ? Number(holdsFor(condition, sides)) : valueOrMissing(condition, scope);
  return typeof holds === 'number' ? boundsOf(holds ? whenTrue : whenFalse, scope) : ANY;
}

function boundsOfFold({ fn, target, over, args }: FoldExpr, scope: Scope): Bounds {
  const fold = MONOTONIC.has(fn) && FOLDS.find(({ name }) => name === fn);
  const members = scope.members?.(over).map((member) => boundsOf(target, member.scope));
  if (!fold || !members || members.flat().some(Number.isNaN)) return ANY;
  const numbers = args.map((arg) => boundsOf(arg, scope)[0]);
  if (!numbers.every((fraction) => fraction >= 0 && fraction <= 1)) return ANY;
  const [low, high] = atBothEnds(members, (values) => fold.apply(values, [], numbers));
  // A compensated sum of infinite values is NaN.
  return [Number.isNaN(low) ? -INFINITY : low, Number.isNaN(high) ? INFINITY : high];
}

const atBothEnds = (all: readonly Bounds[], apply: (values: number[]) => number): Bounds => [
  apply(all.map(([low]) => low)),
  apply(all.map(([, high]) => high)),
];

export function boundsOfOperator(operator: string, a: Bounds, b: Bounds): Bounds {
  if (operator === '+') return [a[0] + b[0], a[1] + b[1]];
  if (operator === '-') return [a[0] - b[1], a[1] - b[0]];
  if (operator === '*') return product(a, b);
  return operator === '/' && b[0] > 0 ? overCorners(a, b, (x, y) => x / y) : ANY;
}

const product = (a: Bounds, b: Bounds): Bounds => overCorners(a, b, (x, y) => x * y);

function overCorners(a: Bounds, b: Bounds, apply: (x: number, y: number) => number): Bounds {
  const corners = a.flatMap((x) => b.map((y) => apply(x, y)));
  return [Math.min(...corners), Math.max(...corners)];
}
