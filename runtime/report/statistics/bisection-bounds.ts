/** Finds the values that depend on a bisection bandwidth that is not proved exact. */
import type { Expr } from '../../api/expr.ts';
import type { Column } from '../../api/plan.ts';
import type { Bound } from '../../api/report.ts';
import type { Metrics } from '../../api/run.ts';
import type { PointScope } from '../../base/expr/point-scope.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { type Assessment, assess, worse } from '../claims/assess.ts';
import type { Results } from '../results/results.ts';
import { valueOrMissing } from './bounds.ts';
import { withoutRaw } from './quantities.ts';

const BISECTION = 'bisectionBandwidth';

export const hasInexactBisection = (metrics: Metrics): boolean =>
  Number(metrics.bisectionLowerBound) < Number(metrics[BISECTION]);

export const readsBisection = (expr: Expr, { quantities }: Results): boolean =>
  namesIn(quantities.resolve(expr)).has(BISECTION);

/** Returns a function that gives the bounds among the named expressions at a point, or `undefined` if all are exact. */
export function createBoundFinder(
  exprs: readonly (readonly [name: string, expr: Expr])[],
  results: Results,
): (point: number) => Readonly<Record<string, Bound>> | undefined {
  const dependent = exprs.filter(([, expr]) => readsBisection(expr, results));
  if (dependent.length === 0) return () => undefined;
  return (point) => {
    const bounds = dependent.flatMap(([name, expr]) => {
      const bound = boundAt(results.quantities.resolve(expr), point, results);
      return bound ? [[name, bound] as const] : [];
    });
    return bounds.length > 0 ? Object.fromEntries(bounds) : undefined;
  };
}

/** Evaluates with the upper bounds first, then with the lower bounds of all inexact networks that were read, and of each. */
function atBounds<T>(point: number, results: Results, evaluate: (scope: PointScope) => T): T[] {
  const inexactPoints = new Set<number>();
  const valueWith = (lowered: readonly number[]): T => {
    const scopeAt = results.scopesWith((run, metric) => {
      if (metric !== BISECTION || !hasInexactBisection(run.metrics)) return run.metrics[withoutRaw(metric)];
      inexactPoints.add(run.point);
      return run.metrics[lowered.includes(run.point) ? 'bisectionLowerBound' : BISECTION];
    });
    return evaluate(scopeAt(point));
  };
  const value = valueWith([]);
  const points = [...inexactPoints];
  return [value, ...[points, ...points.map((one) => [one])].map(valueWith)];
}

/** The worst assessment of a claim's condition over the bounds. */
export const assessAtBisectionBounds = (
  condition: Expr,
  point: number,
  results: Results,
  columns: readonly Column[],
): Assessment => atBounds(point, results, (scope) => assess(condition, scope, columns)).reduce((a, b) => worse(a, b));

/** Assumes that the value is monotonic in each bisection bandwidth. */
function boundAt(expr: Expr, point: number, results: Results): Bound | undefined {
  const [value, ...others] = atBounds(point, results, (scope) => Number(valueOrMissing(expr, scope)));
  if (!Number.isFinite(value)) return undefined;
  const alternatives = others.filter((other) => other !== value);
  if (alternatives.length === 0) return undefined;
  if (alternatives.every((other) => other < value)) return 'upper';
  return alternatives.every((other) => other > value) ? 'lower' : 'estimate';
}
