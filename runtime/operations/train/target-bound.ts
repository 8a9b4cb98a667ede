/** Pairs a target such as `loss <= 0.1` with a lower bound of the loss, if the problem has one. */
import type { Expr } from '../../api/expr.ts';
import { EMPTY_SCOPE, EvaluationError, evaluate } from '../../base/expr/evaluate.ts';
import { normalForm } from '../../base/expr/normal-form.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { lossBoundOf } from '../../plugins/loss-bounds/loss-bounds.ts';
import type { TrainingParts } from '../../training/loop/start-training.ts';
import type { TargetBound } from '../../training/loop/train.ts';
import { weightsWorkersEqually } from '../../training/objective/objective-metrics.ts';

type UpperLimit = Pick<TargetBound, 'metric' | 'limit'>;

export function targetBoundOf(until: Expr, problem: TrainingParts['problem']): TargetBound | undefined {
  const target = upperLimitIn(normalForm(until));
  // The bounds hold for the mean over the samples.
  if (!target || weightsWorkersEqually(problem)) return undefined;
  const lossExceeds = lossBoundOf(problem);
  return lossExceeds && { ...target, lossExceeds };
}

function upperLimitIn(condition: Expr): UpperLimit | undefined {
  if (condition.op !== 'binary') return undefined;
  const { operator, left, right } = condition;
  // A limit on the right would hide errors in the left operand.
  if (operator === 'and') return upperLimitIn(left);
  if (operator === '<' || operator === '<=') return limitOf(left, right);
  return operator === '>' || operator === '>=' ? limitOf(right, left) : undefined;
}

function limitOf(lower: Expr, upper: Expr): UpperLimit | undefined {
  const metric = lower.op === 'name' && lower.name;
  if ((metric !== 'loss' && metric !== 'suboptimality') || namesIn(upper).size > 0) return undefined;
  try {
    return { metric, limit: Number(evaluate(upper, EMPTY_SCOPE)) };
  } catch (error) {
    // The first test of the condition reports it.
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}
