/** A comparison that reads results, with what is known about its sides at each point before the run. */
import type { Expr } from '../../../runtime/api/expr.ts';
import type { Bounds, Comparison } from '../../../runtime/report/statistics/bounds.ts';
import * as ast from '../../generated/ast.ts';
import { sourceText } from '../context.ts';
import { combinations, type Pick, picksOf } from '../values/picks.ts';
import type { KnownResults } from './known-results.ts';
import { areSameAt, boundsBeforeRun, valueBeforeRun } from './value-ranges.ts';

/** Of a larger grid, only the first points are checked. */
const MAX_PICKS = 50;

/** The side that reads results is on the left. */
export interface Compared {
  readonly node: ast.Comparison;
  readonly operator: string;
  readonly result: Expr;
  readonly resultText: string;
  readonly limit: Expr;
  readonly limitText: string;
  readonly unit: string;
  readonly sides: readonly Sides[];
  /** Whether `sides` covers all points. */
  readonly isComplete: boolean;
}

interface Sides {
  readonly pick: Pick;
  readonly result: Bounds;
  readonly limit: Bounds;
  readonly isSame: boolean;
  /** `false` unless the `where` of the claim certainly includes the point. */
  readonly isJudged: boolean;
}

/** `undefined` if the comparison reads no result. */
export function comparedResult(
  node: ast.Comparison,
  expr: Comparison,
  where: Expr | null | undefined,
  known: KnownResults,
): Compared | undefined {
  const isSwapped = known.metricsIn(expr.left).length === 0;
  if (isSwapped && known.metricsIn(expr.right).length === 0) return undefined;
  const [result, limit] = (isSwapped ? [expr.right, expr.left] : [expr.left, expr.right]).map(known.normalForm);
  const [resultText, limitText] = (isSwapped ? [node.right, node.left] : [node.left, node.right]).map(sourceText);
  const operator = isSwapped ? expr.operator.replace(/[<>]/, (sign) => (sign === '<' ? '>' : '<')) : expr.operator;
  const axes = new Set([expr, ...(where ? [where] : [])].flatMap((one) => [...known.axesOf(one)]));
  const sides: Sides[] = [];
  for (const pick of picksOf(known.varied, axes)) {
    const scope = known.scopeAt(pick);
    sides.push({
      pick,
      result: boundsBeforeRun(result, scope),
      limit: boundsBeforeRun(limit, scope),
      isSame: areSameAt(result, limit, scope),
      isJudged: !where || valueBeforeRun(where, scope) === true,
    });
    if (sides.length === MAX_PICKS) break;
  }
  const isComplete = combinations(known.varied, axes) <= MAX_PICKS;
  return { node, operator, result, resultText, limit, limitText, unit: expr.unit ?? '', sides, isComplete };
}

/** The largest condition that cannot hold unless `node` does. */
export function outermostConjunction(node: ast.Expression): ast.Expression {
  const parent = node.$container;
  const isConjunction = ast.isGroup(parent) || (ast.isLogical(parent) && parent.operator === 'and');
  return isConjunction ? outermostConjunction(parent) : node;
}
