/** Gives the runs of an experiment with `until` their cost ranges. */
import type { Expr } from '../../api/expr.ts';
import { isOperation } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import type { SummaryRecord } from '../../api/run.ts';
import { roundSample } from '../../api/training.ts';
import { namesIn } from '../../base/expr/walk.ts';
import type { Results } from '../results/results.ts';
import { valueOrMissing } from './bounds.ts';
import { type CostRange, costRangeOf, curveKeyOf } from './cost-range.ts';
import { awaitsDivergence } from './outcomes.ts';

export interface TargetCosts {
  /** Whether the target is tested at an interval. */
  readonly hasInterval: boolean;
  /** `undefined` for a metric that is no cost, or was not recorded. */
  rangeOf(run: SummaryRecord, metric: string): CostRange | undefined;
  /** Equal for runs that arrive at the same step, wherever in their range that is. */
  keyOf(run: SummaryRecord): string;
  /** Equal for runs that have to reach the same value. */
  targetKeyOf(run: SummaryRecord): string;
}

/** `undefined` without `until`. */
export function createTargetCosts(
  experiment: Experiment,
  { outcomeOf, quantities, scopeAtEnd }: Pick<Results, 'outcomeOf' | 'quantities' | 'scopeAtEnd'>,
): TargetCosts | undefined {
  const stop = isOperation('train', experiment.run) ? experiment.run.stop : undefined;
  if (stop?.form !== 'until') return undefined;
  const numberAt = (expr: Expr, run: SummaryRecord): number =>
    Number(valueOrMissing(expr, scopeAtEnd(run.point, run.repeat)));
  const isOfDivergence = awaitsDivergence(stop.condition);
  return {
    hasInterval: stop.every !== undefined && !isOfDivergence,
    rangeOf(run, metric) {
      if (!quantities.isCost(metric)) return undefined;
      if (isOfDivergence && run.metrics.diverged) return costRangeOf(run, metric, 'reached', {});
      const amount = stop.budget && numberAt(stop.budget.amount, run);
      return costRangeOf(run, metric, outcomeOf(run), {
        every: stop.every && numberAt(stop.every, run),
        budget: stop.budget && amount ? { axis: stop.budget.axis, amount } : undefined,
      });
    },
    targetKeyOf: (run) =>
      [...namesIn(stop.condition)]
        .filter((name) => !Object.hasOwn(run.metrics, name))
        .map((name) => numberAt({ op: 'name', name }, run))
        .join(' '),
    keyOf(run) {
      // The condition can read axes, as in `loss <= target`.
      const read = [...namesIn(stop.condition)].map((name) => roundSample(numberAt({ op: 'name', name }, run)));
      return curveKeyOf(run, experiment.metrics[0].name, read.join(' '));
    },
  };
}
