/**
 * Elaborates `train PROBLEM with OPTIMIZER [across WORKERS] [on TOPOLOGY [using ALGORITHM]] for BUDGET | until
 * CONDITION [every N steps] [within BUDGET]`.
 */

import type { Expr } from '../../../runtime/api/expr.ts';
import type { Stop, Train } from '../../../runtime/api/plan.ts';
import { PROGRESS_AXES, PROGRESS_AXIS_NAMES, type Progress } from '../../../runtime/api/progress.ts';
import type { OptionalSettings } from '../../../runtime/api/settings.ts';
import { checkParamValue } from '../../../runtime/base/expr/check-param.ts';
import type * as ast from '../../generated/ast.ts';
import { type Context, constantOf, sourceText } from '../context.ts';
import { expectationAt } from '../expectation.ts';
import { outOfRange, replaceLikelyBy, simpleError } from '../issues.ts';
import { describeType, isNumber, unitOfType } from '../types.ts';
import { BUDGET } from '../values/check-amount.ts';
import { elaborateInPlace } from '../values/elaborate-expression.ts';
import { checkBudgetInTarget } from './budget-in-target.ts';
import { meansModel } from './metrics-of.ts';

/** `overlap` is `undefined` without such a line. */
export function elaborateTraining(
  node: ast.Train,
  engine: Expr | undefined,
  overlap: Expr | undefined,
  optional: OptionalSettings<Expr> | undefined,
  context: Context,
): Train | undefined {
  if (node.problem && meansModel(node.problem, context.catalog)) {
    const message = `\`train\` runs an optimizer on a problem, found the language model \`${sourceText(node.problem)}\``;
    const hint = `to plan its training, write \`pretrain ${sourceText(node.problem)} with parallel(zero: 3) on h100(1)\``;
    context.report({ ...simpleError('type/mismatch', message, hint), spot: { node: node.problem } });
    return undefined;
  }
  const problem = elaborateInPlace(node.problem, context);
  const optimizer = elaborateInPlace(node.optimizer, context);
  const workers = elaboratePart(node.workers, context);
  const topology = elaboratePart(node.topology, context);
  const algorithm = elaboratePart(node.algorithm, context);
  const stop = elaborateStop(node, context);
  if (!problem.expr || !optimizer.expr || !stop) return undefined;
  if (workers === undefined || topology === undefined || algorithm === undefined) return undefined;
  if (algorithm && !engine) return undefined;
  const network = { topology, algorithm, engine: algorithm ? (engine as Expr) : null };
  return {
    sentence: 'train',
    ...optional,
    problem: problem.expr,
    optimizer: optimizer.expr,
    workers,
    ...network,
    ...(overlap && { overlap }),
    stop,
  };
}

/** `null` for a missing part, `undefined` for one with an error. */
function elaboratePart(node: ast.Expression | undefined, context: Context): Expr | null | undefined {
  return node ? elaborateInPlace(node, context).expr : null;
}

function elaborateStop(node: ast.Train, context: Context): Stop | undefined {
  if (node.count) {
    const budget = elaborateBudget(node.count, node, context);
    if (budget?.axis === 'step') return { form: 'steps', count: budget.amount };
    if (budget?.axis === 'epochs') return { form: 'epochs', count: budget.amount };
    return budget && { form: 'budget', budget };
  }
  if (node.until) {
    const { expr: condition } = elaborateInPlace(node.until, { ...context, phase: 'step' });
    const budget = node.limit ? elaborateBudget(node.limit, node, context) : null;
    const every = node.interval ? elaborateCount(node.interval, context) : null;
    if (!condition || budget === undefined || every === undefined) return undefined;
    checkBudgetInTarget(node, context);
    if (budget && budget.axis !== 'step')
      return { form: 'until', condition, within: null, budget, ...(every && { every }) };
    return { form: 'until', condition, within: budget?.amount ?? null, ...(every && { every }) };
  }
  // The parser has reported an unfinished line.
  if (!node.problem || !node.optimizer || isUnfinished(node)) return undefined;
  const message = 'a training run needs a stopping condition, found none';
  const hint = 'write `for 1_000 steps` or `until error < 1e-3 within 10_000 steps`';
  const last = node.algorithm ?? node.topology ?? node.workers ?? node.optimizer;
  context.report({ ...simpleError('train/no-end', message, hint), spot: { node: last } });
  return undefined;
}

/** The amount after `for` or `within`, on the axis that its word or its unit names. */
function elaborateBudget(node: ast.Expression, line: ast.Train, context: Context): Progress<Expr> | undefined {
  if (line.inSteps || line.inRounds) {
    const amount = elaborateCount(node, context);
    return amount && { axis: line.inSteps ? 'step' : 'communicationRounds', amount };
  }
  const { type, expr: amount } = elaborateInPlace(node, context);
  if (!amount) return undefined;
  const unit = unitOfType(type);
  const axis = line.inEpochs ? 'epochs' : PROGRESS_AXIS_NAMES.find((one) => unit && PROGRESS_AXES[one].unit === unit);
  if (!axis) {
    const isCount = isNumber(type) && unit === '';
    const message = isCount
      ? `expected \`steps\`, \`epochs\`, \`rounds\` or a unit after \`${sourceText(node)}\``
      : `a budget is a number of steps, epochs or rounds, a time or a size, found ${describeType(type)}`;
    const fixes = isCount ? [replaceLikelyBy(`${sourceText(node)} steps`)] : [];
    const hint = 'write `1_000 steps`, `5 epochs`, `30 rounds`, `50 s` or `10 MB`';
    context.report({
      ...simpleError(isCount ? 'unit/missing' : 'type/mismatch', message, hint, fixes),
      spot: { node },
    });
    return undefined;
  }
  const value = constantOf(amount);
  const problem = value === undefined || line.inEpochs ? undefined : checkParamValue(BUDGET.param, value);
  if (problem) context.report({ ...outOfRange(BUDGET.what, problem), spot: { node } });
  return problem ? undefined : { axis, amount };
}

/** Whether the line ends with a keyword such as `across`. */
function isUnfinished(node: ast.Train): boolean {
  return /\b(?:across|on|using|for|until)$/.test(node.$cstNode?.text ?? '');
}

/** Checks that a constant is a whole number from 1. */
export function elaborateCount(node: ast.Expression, context: Context): Expr | undefined {
  const { expr } = elaborateInPlace(node, context);
  const value = constantOf(expr);
  const problem = value === undefined ? undefined : checkParamValue({ kind: 'count', doc: '', min: 1 }, value);
  if (!problem) return expr;
  // Looked up only for the message: an unfinished line has no node.
  const what = expectationAt(node, context.catalog)?.what ?? 'a count';
  context.report({ ...outOfRange(what, problem), spot: { node } });
  return undefined;
}
