/** Says whether another seed could change a value. One run is enough for this, because it records its `randomMetrics`. */

import type { Expr } from '../../api/expr.ts';
import { linkMetricsIn } from '../../api/link-metrics.ts';
import type { AllReduceMetric, StepMetric } from '../../api/metrics.ts';
import { isOperation, operationOf } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import type { SummaryRecord } from '../../api/run.ts';
import { CURVE_VALUE, parseCurveValueName } from '../../base/expr/curve-value.ts';
import { createPointScopes, type MetricAt } from '../../base/expr/point-scope.ts';
import { findCall, namesRead } from '../../base/expr/walk.ts';
import type { Results } from '../results/results.ts';
import { valueOrMissing } from './bounds.ts';
import { withoutRaw } from './quantities.ts';
import { traitsOf } from './traits.ts';

const INDEPENDENT_OF_ROUTES: ReadonlySet<string> = new Set<AllReduceMetric | StepMetric>([
  'timeLowerBound',
  'stepsPerPhase',
  'gradientSize',
  'allReduces',
  'computeTime',
]);

/** `run` is an index of `results.finished`. `expr` may read columns and other points. */
export function dependsOnSeed(experiment: Experiment, results: Results, run: number, expr: Expr): boolean {
  if (!operationOf(experiment.run).isRandom) return false;
  const { grid, columns, finished, nRepeats, quantities, repeatsOf } = results;
  const read = results.readerOf();
  let isRandom = false;
  const observe: MetricAt = (point, metric, repeat = run % nRepeats) => {
    const record = finished[point * nRepeats + repeat];
    isRandom ||= record?.type === 'summary' && isRandomMetric(experiment, record, metric);
    const value = read(point, metric, repeat);
    // A missing value would end the evaluation before it has read the other metrics.
    return typeof value === 'number' ? value : 0;
  };
  const scopeAt = createPointScopes(grid, columns, observe, repeatsOf, true);
  valueOrMissing(quantities.resolve(expr), scopeAt(Math.floor(run / nRepeats)));
  return isRandom;
}

/** The same for any of these runs. It evaluates nothing if no run has a random metric that `expr` names. */
export function anyDependsOnSeed(
  experiment: Experiment,
  results: Results,
  runs: readonly number[],
  expr: Expr,
): boolean {
  if (!operationOf(experiment.run).isRandom) return false;
  const resolved = results.quantities.resolve(expr);
  const names = [...namesRead([resolved], results.columns)];
  const mayDepend =
    findCall(resolved, ({ fn }) => fn === CURVE_VALUE) !== undefined ||
    results.finished.some(
      (record) => record?.type === 'summary' && names.some((name) => isRandomMetric(experiment, record, name)),
    );
  return mayDepend && runs.some((run) => dependsOnSeed(experiment, results, run, expr));
}

/** The same for one metric of one run. */
export function isRandomMetric(experiment: Experiment, record: SummaryRecord, name: string): boolean {
  const { run, computed, columns, derived, metrics } = experiment;
  if (isOperation('train', run) ? !record.randomMetrics?.length : !operationOf(run).isRandom) return false;
  const metric = withoutRaw(name);
  if (record.randomMetrics?.includes(metric)) return !traitsOf(metric, experiment).isOfNetwork;
  const isRandom = (other: string): boolean => isRandomMetric(experiment, record, other);
  const onCurve = parseCurveValueName(metric);
  if (onCurve) return isRandom(onCurve.metric) || isRandom(onCurve.axis);
  const call = computed?.find((one) => one.name === metric);
  if (call) {
    const inputs = namesRead([call.expr], columns);
    return metrics.some((input) => inputs.has(input.name) && isRandom(input.name));
  }
  const traits = traitsOf(metric, experiment);
  if (traits.isOfNetwork) return false;
  if (!isOperation('train', run)) {
    // The collectives of a training step record no collisions.
    const isHashed = record.collisions !== undefined || isOperation('step', run);
    return isHashed && !INDEPENDENT_OF_ROUTES.has(metric);
  }
  const { randomMetrics = [] } = record;
  if (derived.some((one) => one.name === metric)) return true;
  return randomMetrics.includes(linkMetricsIn([{ name: metric }])[0]?.fn ?? metric);
}
