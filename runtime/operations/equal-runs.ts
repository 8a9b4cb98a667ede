/**
 * Finds the trainings of a grid that differ only in axes which they do not read, such as `sgd(lr)` at each value of
 * `beta`. The first of them runs, and the others get a copy of its record.
 */
import { isOperation } from '../api/operations.ts';
import type { Experiment } from '../api/plan.ts';
import { toAxisValue } from '../base/expr/axis-values.ts';
import { beforeRun } from '../base/expr/before-run.ts';
import { EvaluationError, evaluate } from '../base/expr/evaluate.ts';
import type { PointScope } from '../base/expr/point-scope.ts';
import { hasCondition } from './search/simplify-point.ts';
import { createSpecAt } from './spec-at-point.ts';

/** For each of `runs` that later ones equal, these later ones. */
export function equalRuns(experiment: Experiment, runs: readonly number[]): ReadonlyMap<number, readonly number[]> {
  const { run: operation, columns, derived, computed, repeat: nRepeats } = experiment;
  const copies = new Map<number, number[]>();
  // Derived metrics and computed calls receive the values of all axes.
  if (!isOperation('train', operation) || derived.length > 0 || computed || !hasCondition([operation, columns]))
    return copies;
  const keyAt = createKeys(experiment);
  const keys: string[] = [];
  const firsts = new Map<string, number>();
  for (const run of runs) {
    const point = Math.floor(run / nRepeats);
    keys[point] ??= keyAt(point);
    const key = `${run % nRepeats} ${keys[point]}`;
    const first = firsts.get(key);
    if (first === undefined) firsts.set(key, run);
    else copies.set(first, [...(copies.get(first) ?? []), run]);
  }
  return copies;
}

/** Returns the axes that the run of a point reads, with their values, as text. */
function createKeys(experiment: Experiment): (point: number) => string {
  const { scopeAt } = beforeRun(experiment);
  const specAt = createSpecAt(experiment);
  return (point) => {
    const read: unknown[] = [];
    const ofGrid = scopeAt(point);
    const scope: PointScope = {
      index: point,
      lookup(name) {
        const column = experiment.columns.find((one) => one.name === name);
        if (column) return evaluate(column.expr, scope);
        const value = ofGrid.lookup(name);
        read.push(name, String(toAxisValue(value)));
        return value;
      },
      at() {
        throw new EvaluationError('a run that reads other points equals no other run');
      },
      firstMissing: () => undefined,
    };
    try {
      specAt(scope, 0);
      return JSON.stringify(read);
    } catch (error) {
      if (error instanceof EvaluationError) return String(point);
      throw error;
    }
  };
}
