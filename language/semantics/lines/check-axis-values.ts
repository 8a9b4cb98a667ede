/** Checks what is computed from the axes at each point: indices, arguments of functions, and logarithmic scales. */

import type { Expr } from '../../../runtime/api/expr.ts';
import { expressionsOf } from '../../../runtime/api/operations.ts';
import type { Claim, Column, Experiment } from '../../../runtime/api/plan.ts';
import { checkOperations, hasRestrictions } from '../../../runtime/base/expr/check-arguments.ts';
import { namesRead, readsOtherRuns } from '../../../runtime/base/expr/walk.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { type Context, sourceText } from '../context.ts';
import type { Operation } from '../expectation.ts';
import { code, replaceBy, warning } from '../issues.ts';
import { checkEvaluation } from '../operations/check-evaluation.ts';
import { reportFindings } from '../operations/findings-at-points.ts';
import { picksOf, type Varied, valueAt } from '../values/picks.ts';
import type { ElaboratedChart } from './elaborate-chart.ts';

interface Lines {
  readonly operation: Operation;
  readonly run: Experiment['run'];
  readonly varied: readonly Varied[];
  readonly columns: readonly Column[];
  readonly claims: readonly { readonly node: ast.Expect; readonly claim: Claim | undefined }[];
  readonly charts: readonly { readonly node: ast.Chart; readonly chart: ElaboratedChart | undefined }[];
}

export function checkAxisValues(lines: Lines, context: Context): void {
  const { operation, run, varied, columns, claims, charts } = lines;
  function check(node: ast.Expression, expr: Expr, where?: Expr | null): void {
    if (!hasRestrictions(expr)) return;
    const picks = picksOf(varied, namesRead(where ? [expr, where] : [expr], columns));
    reportFindings(varied, context, picks, (pick) => {
      const known = (part: Expr) => valueAt(part, pick, columns);
      const finding = (!where || known(where) === true) && checkOperations(expr, known);
      return finding ? [{ finding, node }] : [];
    });
  }
  for (const expr of expressionsOf(run)) {
    const node = partOf(operation, run, expr);
    if (checkEvaluation({ node, expr }, varied, columns, context)) check(node, expr);
  }
  // Other columns may have gaps.
  const inRun = namesRead(expressionsOf(run), columns);
  for (const { name, value } of operation.$container.statements.filter(ast.isLetDeclaration)) {
    const expr = columns.find((column) => column.name === name)?.expr;
    if (expr && (inRun.has(name) || readsOtherRuns(expr))) check(value, expr);
  }
  for (const { node, claim } of claims) if (claim) check(node.condition, claim.condition, claim.where);
  for (const { node, chart } of charts) {
    for (const { name = '', value } of node.args) {
      const arg = chart?.args[name];
      if (arg?.is === 'figure') check(value, arg.figure.expr);
    }
    for (const axis of ['x', 'y']) if (chart) checkLogScale(node, chart, axis, lines, context);
  }
}

/** The parts of a line have the same names in the syntax tree and in the plan, except for the end of a training. */
function partOf(operation: Operation, run: Experiment['run'], expr: Expr): ast.Expression {
  const name = Object.entries(run).find(([, part]) => part === expr)?.[0];
  const parts = nodesIn(operation)
    .filter(ast.isExpression)
    .filter(({ $container }) => $container === operation);
  return parts.find(({ $containerProperty }) => $containerProperty === name) ?? parts[parts.length - 1];
}

function checkLogScale(
  node: ast.Chart,
  { args }: ElaboratedChart,
  axis: string,
  { varied, columns }: Lines,
  context: Context,
): void {
  const scale = node.args.find(({ name }) => name === `${axis}Scale`)?.value;
  const drawn = args[axis];
  if (!scale || sourceText(scale) !== 'log' || drawn?.is !== 'figure') return;
  const { expr, label } = drawn.figure;
  let lowest = Number.POSITIVE_INFINITY;
  for (const pick of picksOf(varied, namesRead([expr], columns))) {
    const value = valueAt(expr, pick, columns);
    if (typeof value !== 'number') break;
    if (value < lowest) lowest = value;
  }
  if (lowest > 0) return;
  const points = `the points with ${code(label)} = ${lowest}`;
  const message = `a logarithmic axis ${lowest < 0 ? `cannot show ${points}` : `shows ${points} at its edge, not to scale`}`;
  const issue = warning('chart/log-scale', message, 'use a linear scale, or only positive values');
  context.report({ ...issue, fixes: [replaceBy('linear')], spot: { node: scale } });
}
