/** Analyses the expressions of columns, charts and claims: which runs they read, and which of their values are better. */

import type { Expr } from '../../api/expr.ts';
import type { Experiment } from '../../api/plan.ts';
import type { Direction } from '../../api/run.ts';
import { asCurveValue } from '../../base/expr/curve-value.ts';
import { mapParts, namesIn, partsOf } from '../../base/expr/walk.ts';
import { withDirection } from '../../base/expr/with-direction.ts';
import { visibleMetrics } from '../visible-metrics.ts';
import { BEST_FOLDS, directionByName } from './direction-by-name.ts';
import { type DirectionContext, inferDirection } from './directions.ts';
import { traitsOf } from './traits.ts';

/** Before the name of a cost, it reads the recorded value, even of an incomplete run. */
export const RAW = 'raw:';

export interface Quantities {
  /**
   * The form in which an expression is evaluated. Columns that read metrics are inlined, folds know whether they select
   * the best value, and rates such as `bytesSent / steps` read raw values, because they are no costs.
   */
  resolve(expr: Expr): Expr;
  directionOf(expr: Expr): Direction | undefined;
  /** `none` if a resolved expression reads no metric; `several` if it combines points or seeds. */
  runsRead(resolved: Expr): 'none' | 'one' | 'several';
  withRawCosts(resolved: Expr): Expr;
  isCost(metric: string): boolean;
}

const SEVERAL = 'several';

export function createQuantities(experiment: Experiment, isNonNegative: (name: string) => boolean): Quantities {
  const metrics = new Set(visibleMetrics(experiment).map(({ name }) => name));
  const resolved = new WeakMap<Expr, Expr>();
  const watchOf = (metric: string) => experiment.watches.find(({ name }) => name === metric);
  const context: DirectionContext = {
    isMetric: (name) => metrics.has(withoutRaw(name)),
    isNonNegative: (name) => isNonNegative(withoutRaw(name)),
    isStart(expr) {
      const { amount } = (expr.op === 'name' ? watchOf(expr.name)?.at : asCurveValue(expr)) ?? {};
      return amount?.op === 'literal' && amount.value === 0;
    },
    directionOf(metric) {
      const watch = watchOf(metric);
      const { better } = traitsOf(withoutRaw(metric), experiment);
      if (better || !watch) return better;
      if (!watch.fold && !watch.at) return 'lower';
      return watch.fold?.startsWith('arg') ? undefined : directionOf(watch.condition);
    },
  };
  const directionOf = (expr: Expr): Direction | undefined => inferDirection(resolve(expr), context);

  function isCost(metric: string): boolean {
    const watch = watchOf(metric);
    return watch?.fold
      ? readsCost(resolve(watch.condition))
      : metrics.has(metric) && traitsOf(metric, experiment).isCumulative === true;
  }
  const readsCost = (expr: Expr): boolean => [...namesIn(expr)].some(isCost);

  function resolve(expr: Expr): Expr {
    const found = resolved.get(expr) ?? resolveWithin(expr, []);
    resolved.set(expr, found);
    return found;
  }

  /** `bound` are the variables of the comprehensions around it. */
  function resolveWithin(expr: Expr, bound: readonly string[]): Expr {
    if (expr.op === 'name') {
      const column = !bound.includes(expr.name) && experiment.columns.find(({ name }) => name === expr.name);
      if (!column || (runsRead(resolve(column.expr)) === 'none' && !('better' in column.expr))) return expr;
      const { better } = traitsOf(column.name, experiment);
      return better ? withDirection(resolve(column.expr), better) : resolve(column.expr);
    }
    const inner = mapParts(expr, (part) => resolveWithin(part, [...bound, ...variablesOf(expr)]));
    if (inner.op === 'fold') {
      const better = inferDirection(inner.target, context) ?? suggestedDirection(inner.fn, partsOf(expr)[0]);
      return better && inner.fn === BEST_FOLDS[better] ? { ...inner, selectsBest: true } : inner;
    }
    if (inner.op !== 'binary') return inner;
    // An equation such as `steps == 200` says what a run did, and ranks nothing.
    const isRaw = inner.operator === '==' || (inner.operator === '/' && partsOf(inner).every(readsCost));
    return isRaw && runsRead(inner) === 'one' ? withRawCosts(inner) : inner;
  }

  /** For a fold of a single metric, as it is written. */
  function suggestedDirection(fold: string, target: Expr): Direction | undefined {
    if (target.op === 'at' || (target.op === 'fold' && ['mean', fold].includes(target.fn)))
      return suggestedDirection(fold, target.target);
    return target.op === 'name' && metrics.has(target.name) ? directionByName(fold, target.name) : undefined;
  }

  function withRawCosts(expr: Expr): Expr {
    if (expr.op === 'name') return isCost(expr.name) ? { op: 'name', name: RAW + expr.name } : expr;
    if (expr.op === 'at') return { ...expr, target: withRawCosts(expr.target) };
    return expr.op === 'fold' && expr.over !== null ? expr : mapParts(expr, withRawCosts);
  }

  /** A key for the point of each metric that is read. */
  function pointsOf(expr: Expr, axes: Readonly<Record<string, Expr>>): readonly string[] {
    if (expr.op === 'name') return context.isMetric(expr.name) ? [JSON.stringify(Object.entries(axes).sort())] : [];
    if (expr.op === 'at') return pointsOf(expr.target, { ...axes, ...expr.axes });
    const points = partsOf(expr).flatMap((part) => pointsOf(part, axes));
    const iterates = expr.op === 'fold' || (expr.op === 'comprehension' && readsOtherRuns(expr));
    return iterates && points.length > 0 ? [SEVERAL] : points;
  }

  function runsRead(expr: Expr): ReturnType<Quantities['runsRead']> {
    const points = new Set(pointsOf(expr, {}));
    if (points.size === 0) return [...namesIn(expr)].some(context.isMetric) ? 'several' : 'none';
    return points.size > 1 || points.has(SEVERAL) ? 'several' : 'one';
  }

  return { resolve, directionOf, runsRead, withRawCosts, isCost };
}

export const withoutRaw = (name: string): string => (name.startsWith(RAW) ? name.slice(RAW.length) : name);

export const variablesOf = (expr: Expr): readonly string[] =>
  expr.op === 'comprehension' ? expr.bindings.map(({ name }) => name) : [];

export const readsOtherRuns = (expr: Expr): boolean =>
  expr.op === 'at' || expr.op === 'fold' || partsOf(expr).some(readsOtherRuns);
