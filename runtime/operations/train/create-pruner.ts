/** Ends a run of a search at its limit, and keeps the values that it had at the rungs of successive halving. */
import type { Metrics, RunLimit } from '../../api/run.ts';
import { asNumber, EMPTY_SCOPE, EvaluationError, evaluate } from '../../base/expr/evaluate.ts';
import { namesIn } from '../../base/expr/walk.ts';
import type { Pruner } from '../../training/loop/train.ts';

/** `null` if the goal has no finite value with these metrics. */
export function goalOf({ goal }: RunLimit, metrics: Metrics): number | null {
  try {
    const value = asNumber(evaluate(goal, { ...EMPTY_SCOPE, lookup: (name) => metrics[name] ?? Number.NaN }), 'goal');
    return Number.isFinite(value) ? value : null;
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}

export function createPruner(limit: RunLimit): Pruner {
  const { most, rungs } = limit;
  if (!rungs) {
    return {
      reads: namesIn(limit.goal),
      after: (step) => step + 1,
      stops: (metrics) => (goalOf(limit, metrics) ?? 0) > (most ?? Number.POSITIVE_INFINITY),
    };
  }
  const atRungs: (number | null)[] = [];
  return {
    atRungs,
    after: (step) => rungs.find((rung) => rung.step > step)?.step ?? Number.POSITIVE_INFINITY,
    stops(metrics) {
      const value = goalOf(limit, metrics);
      const allowed = rungs[atRungs.length].most;
      atRungs.push(value);
      return value !== null && allowed !== null && value > allowed;
    },
  };
}
