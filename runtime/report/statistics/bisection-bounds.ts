/** Finds the values that depend on a bisection bandwidth that is not proved exact. */
import type { Expr } from '../../api/expr.ts';
import type { Bound } from '../../api/report.ts';
import type { Metrics } from '../../api/run.ts';
import { namesIn } from '../../base/expr/walk.ts';
import type { Results } from '../results.ts';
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
  return (point) => {
    const bounds = dependent.flatMap(([name, expr]) => {
      const bound = boundAt(results.quantities.resolve(expr), point, results);
      return bound ? [[name, bound] as const] : [];
    });
    return bounds.length > 0 ? Object.fromEntries(bounds) : undefined;
  };
}

/** Tests how the value changes with the lower bound of each network, and of all. Assumes that it is monotonic in each. */
function boundAt(expr: Expr, point: number, results: Results): Bound | undefined {
  const inexactPoints = new Set<number>();
  const valueWith = (lowered: readonly number[]): number => {
    const scopeAt = results.scopesWith((run, metric) => {
      if (metric !== BISECTION || !hasInexactBisection(run.metrics)) return run.metrics[withoutRaw(metric)];
      inexactPoints.add(run.point);
      return run.metrics[lowered.includes(run.point) ? 'bisectionLowerBound' : BISECTION];
    });
    return Number(valueOrMissing(expr, scopeAt(point)));
  };
  const value = valueWith([]);
  if (!Number.isFinite(value)) return undefined;
  const points = [...inexactPoints];
  const alternatives = [points, ...points.map((one) => [one])].map(valueWith).filter((other) => other !== value);
  if (alternatives.length === 0) return undefined;
  if (alternatives.every((other) => other < value)) return 'upper';
  return alternatives.every((other) => other > value) ? 'lower' : 'estimate';
}
