/**
 * Warns of a `fn` that gets a number outside the type of its parameter from an axis, a loop or another call. Runs accept
 * such numbers, so the checker evaluates the calls of a declaration to find them.
 */

import { type AstNode, AstUtils } from 'langium';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { Expr } from '../../../runtime/api/expr.ts';
import type { Column } from '../../../runtime/api/plan.ts';
import { BodyError, createInterpreter, type Interpreter } from '../../../runtime/base/compiler/interpreter.ts';
import { isPluginCall } from '../../../runtime/base/expr/call-names.ts';
import { checkParamValue } from '../../../runtime/base/expr/check-param.ts';
import type { Scope } from '../../../runtime/base/expr/evaluate.ts';
import { EvaluationError } from '../../../runtime/base/expr/evaluation-error.ts';
import { findCall, namesRead } from '../../../runtime/base/expr/walk.ts';
import { computeValue } from '../../../runtime/bodies/compute-value.ts';
import { withTopologyBudget } from '../../../runtime/bodies/topology-budget.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { fnWithParams } from '../bodies/elaborate-fn.ts';
import { isItem } from '../bodies/items.ts';
import { paramOfType } from '../bodies/type-names.ts';
import type { Context } from '../context.ts';
import { warning } from '../issues.ts';
import { elaborate, literal } from '../values/elaborate-expression.ts';
import { describePick, picksOf, scopeOf, type Varied } from '../values/picks.ts';

/** Statements for all points of one expression: about 10 ms. */
const BUDGET = 300_000;
/** Items of a list argument that are checked, because a loop can pass a long list many times. */
const MAX_ITEMS = 100;

export function checkFnArguments(
  declaration: ast.Declaration,
  varied: readonly Varied[],
  columns: readonly Column[],
  context: Context,
): void {
  if (context.isTrial) return;
  const calls = nodesIn(declaration)
    .filter(ast.isCall)
    .filter(({ callee }) => ast.isNameReference(callee) && ast.isFnDeclaration(callee.target?.ref));
  for (const node of new Set(calls.map(withConditions))) {
    const expr = writtenExpr(node, context);
    if (!expr || findCall(expr, isPluginCall)) continue;
    context.defer(function* () {
      const interpreter = createInterpreter(BUDGET);
      for (const pick of picksOf(varied, namesRead([expr], columns))) {
        yield;
        const problem = firstProblem(expr, scopeOf(pick.values, columns), interpreter, context.catalog);
        if (!problem) continue;
        const point = describePick(pick, varied, undefined);
        const hint = 'pass a value of this type, or change the type of the parameter';
        return [{ ...warning('argument/range', point ? `${problem} (at ${point})` : problem, hint), spot: { node } }];
      }
      return [];
    });
  }
}

/** The outermost expression that decides whether a call is evaluated, and with which variables. */
function withConditions(call: ast.Call): ast.Expression {
  let outermost: ast.Expression = call;
  for (let at: AstNode | undefined = call.$container; at; at = at.$container) {
    if (ast.isConditional(at) || ast.isLogical(at)) outermost = at;
    else if (ast.isList(at) && at.iterations.length > 0) outermost = at;
    else if (ast.isIndex(at) && !isItem(at)) outermost = at;
  }
  return outermost;
}

/** The expression with its calls, which the plan may have replaced by their values. */
function writtenExpr(node: ast.Expression, outer: Context): Expr | undefined {
  const context: Context = { ...outer, phase: 'run', keepsCalls: true, report: () => {} };
  const { expr } = elaborate(node, context);
  const where = AstUtils.getContainerOfType(node, ast.isExpect)?.where;
  if (!expr || !where) return expr;
  const condition = elaborate(where, context).expr;
  return condition && { op: 'if', condition, whenTrue: expr, whenFalse: literal(0) };
}

function firstProblem(expr: Expr, scope: Scope, interpreter: Interpreter, catalog: Catalog): string | undefined {
  let problem: string | undefined;
  interpreter.onCall = (params, args) => {
    problem ??= checkCall(fnWithParams(params), args);
  };
  try {
    withTopologyBudget(BUDGET, () => computeValue(expr, scope.lookup, catalog, interpreter));
    return problem;
  } catch (error) {
    if (!(error instanceof BodyError || error instanceof EvaluationError)) throw error;
    // A call that fails has its own message.
    return interpreter.left < 0 ? problem : undefined;
  }
}

function checkCall(fn: ast.FnDeclaration | undefined, args: readonly unknown[]): string | undefined {
  for (const [i, { name, type }] of fn?.parameters.entries() ?? []) {
    const param = paramOfType(type, '');
    const isChecked = param && param.kind !== 'real' && param.kind !== 'kind';
    const value = args[i];
    const problem = isChecked && checkParamValue(param, Array.isArray(value) ? value.slice(0, MAX_ITEMS) : value);
    if (problem) return `\`${name}\` of \`${fn?.name}\` ${problem}`;
  }
  return undefined;
}
