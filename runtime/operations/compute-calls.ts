/** Evaluates the function calls of columns, charts and claims that reports cannot evaluate, and records them as metrics. */
import type { Catalog } from '../api/descriptor.ts';
import type { Expr, Value } from '../api/expr.ts';
import type { ComputedCall, Experiment } from '../api/plan.ts';
import type { SummaryRecord } from '../api/run.ts';
import { BodyError, createInterpreter, MOST_STATEMENTS } from '../base/compiler/interpreter.ts';
import { evaluate, type Scope } from '../base/expr/evaluate.ts';
import { createGrid } from '../base/expr/grid.ts';
import { createPointScopes, NoValue } from '../base/expr/point-scope.ts';
import { namesIn } from '../base/expr/walk.ts';
import { createLruCache } from '../base/numbers/lru-cache.ts';
import { computeValue } from '../bodies/compute-value.ts';
import { isIncomplete, outcomeOfRun } from '../report/statistics/outcomes.ts';

const MAX_CACHED_CALLS = 100;

/**
 * Returns a function that adds the values to a record. A call has no value if a metric that it reads has none, or if
 * the run is incomplete, because its metrics are then only bounds.
 * @throws BodyError from the returned function.
 */
export function createCallComputer(experiment: Experiment, catalog: Catalog): (record: SummaryRecord) => SummaryRecord {
  const { computed, columns, run } = experiment;
  if (!computed) return (record) => record;
  const grid = createGrid(experiment.axes);
  const until = 'stop' in run && run.stop.form === 'until' ? run.stop.condition : undefined;
  const cache = createLruCache<number>(MAX_CACHED_CALLS, () => 1);

  function numberOf({ name, expr, isOptional }: ComputedCall, scope: Scope): number | null {
    const values = unlessMissing(() => new Map([...namesIn(expr)].map((one) => [one, scope.lookup(one)])));
    if (!values) return null;
    const compute = (): number => {
      try {
        return Number(
          computeValue(expr, (one) => values.get(one) as Value, catalog, createInterpreter(MOST_STATEMENTS)),
        );
      } catch (error) {
        if (isOptional && error instanceof BodyError) return Number.NaN;
        throw error;
      }
    };
    const value = cache.get(JSON.stringify([name, ...values]), compute);
    return Number.isFinite(value) ? value : null;
  }

  return (record) => {
    const scopeWith = (metrics: SummaryRecord['metrics']): Scope =>
      createPointScopes(
        grid,
        columns,
        (point, metric) => metrics[metric] ?? { reason: 'undefined', point, message: metric },
      )(record.point);
    const holds = (condition: Expr): boolean =>
      unlessMissing(() => evaluate(condition, scopeWith(record.metrics))) === true;
    const readable: Record<string, number | null> = isIncomplete(outcomeOfRun(record, until, holds))
      ? {}
      : { ...record.metrics };
    const metrics = { ...record.metrics };
    // A call can read an earlier one.
    for (const call of computed) {
      metrics[call.name] = numberOf(call, scopeWith(readable));
      readable[call.name] = metrics[call.name];
    }
    return { ...record, metrics };
  };
}

function unlessMissing<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof NoValue) return undefined;
    throw error;
  }
}
