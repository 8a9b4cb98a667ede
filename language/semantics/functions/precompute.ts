/**
 * Outside of bodies, replaces calls that need the catalog or can take long, so that reports and editors can evaluate
 * every plan quickly and without plugins. A call becomes its value, a table of its values over the axes, or a metric that
 * each run computes. Only a `fn` that needs no catalog can stay in the plan, if its arguments are not known yet.
 */

import { type AstNode, AstUtils } from 'langium';
import type { Expr } from '../../../runtime/api/expr.ts';
import type { Finding } from '../../../runtime/api/issue.ts';
import { spellNumber } from '../../../runtime/api/limits.ts';
import { normalForm } from '../../../runtime/base/expr/normal-form.ts';
import { mapParts, namesIn, partsOf } from '../../../runtime/base/expr/walk.ts';
import * as ast from '../../generated/ast.ts';
import { localsAround } from '../bodies/body-locals.ts';
import { valueOfLocal } from '../bodies/elaborate-lists.ts';
import { spotInFunction } from '../bodies/spot-in-body.ts';
import { BROKEN, type Context, type Elaborated, sourceText } from '../context.ts';
import { code, simpleError } from '../issues.ts';
import { lineOf } from '../lines/line-of.ts';
import { unitOfType } from '../types.ts';
import { canonicalText } from '../values/canonical-text.ts';
import { elaborate, literal } from '../values/elaborate-expression.ts';
import { NEEDS, needsOf } from './needs.ts';
import { CHECK_BUDGET, needsResults, tabulate, withColumns } from './tabulate.ts';

/** Expressions that have exceeded the budget of the checker. The expressions around them are not tried again. */
const slow = new WeakSet<Expr>();

export function precomputed(node: ast.Expression, found: Elaborated, context: Context): Elaborated {
  const { expr } = found;
  if (!expr || needsOf(expr) === NEEDS.nothing || !isOutsideOfBodies(node) || readsLoopVariable(expr, node, context))
    return found;
  const outcome = partsOf(expr).some((part) => slow.has(part)) ? 'slow' : tabulate(expr, node, context);
  if (typeof outcome === 'object' && 'op' in outcome) return { ...found, expr: outcome };
  if (typeof outcome === 'object') return afterFailure(node, { ...found, expr }, outcome, context);
  if (outcome === 'unknown' && needsOf(expr) < NEEDS.catalog) return found;
  if (outcome === 'slow') slow.add(expr);
  // The expression around a list can still be a number.
  if (expressionAround(node) && found.type.is === 'list') return found;
  // Records have the value of the call, even if reports do not need it.
  const metric = asMetric(node, { ...found, expr }, context);
  const formula = outcome === 'unknown' && withoutCatalog(expr, node, context);
  if (formula) return { ...found, expr: formula };
  if (metric) return metric;
  const issue =
    outcome === 'slow'
      ? simpleError(
          'fn/too-slow',
          `${code(sourceText(node))} takes more than ${spellNumber(CHECK_BUDGET)} statements, the limit for a value that is needed before the run`,
          'check that its loops and recursion end; a column or a body can take longer',
        )
      : simpleError(
          'fn/unknown-arguments',
          `${code(sourceText(node))} calls a network function or a plugin, whose arguments must be constants or axes of \`vary\` here`,
          'a column can also pass the metrics of its own run, and a body can pass any value',
        );
  context.report({ ...issue, spot: { node } });
  return BROKEN;
}

/** A failure is an error unless a condition can exclude the arguments that cause it. */
function afterFailure(
  node: ast.Expression,
  found: Elaborated & { readonly expr: Expr },
  failure: Finding,
  context: Context,
): Elaborated {
  // The expression with the condition is tried as a whole.
  if (isInBranch(node)) return found;
  const where = whereAround(node);
  const condition = where && elaborate(where, { ...context, report: () => {} }).expr;
  if (!condition) return reportFailure(node, failure, context);
  const selected = tabulate({ op: 'if', condition, whenTrue: found.expr, whenFalse: literal(0) }, node, context);
  if (typeof selected === 'object' && !('op' in selected)) return reportFailure(node, selected, context);
  if (expressionAround(node) && found.type.is === 'list') return found;
  return asMetric(node, found, context) ?? reportFailure(node, failure, context);
}

/** The `where` of the claim whose condition contains the node. */
function whereAround(node: AstNode): ast.Expression | undefined {
  const claim = AstUtils.getContainerOfType(node, ast.isExpect);
  return claim && AstUtils.hasContainerOfType(node, (one) => one === claim.condition) ? claim.where : undefined;
}

const isOutsideOfBodies = (node: AstNode): boolean =>
  !AstUtils.hasContainerOfType(
    node,
    (one) => ast.isBlock(one) || (one.$containerProperty === 'value' && ast.isFnDeclaration(one.$container)),
  );

function expressionAround({ $container: parent }: AstNode): ast.Expression | undefined {
  return AstUtils.getContainerOfType(parent, ast.isExpression);
}

/** The variable of a comprehension has no value before the whole comprehension is evaluated. */
export function readsLoopVariable(expr: Expr, node: ast.Expression, context: Context): boolean {
  const variables = localsAround(node).filter(ast.isBinding);
  if (variables.length === 0) return false;
  const names = namesIn(expr);
  return variables.some((variable) => [...namesIn(valueOfLocal(variable, context))].some((name) => names.has(name)));
}

const isInBranch = (node: AstNode): boolean => AstUtils.hasContainerOfType(node, isBranch);

/** Whether a condition decides if the node is evaluated. */
function isBranch({ $container: parent, $containerProperty: property }: AstNode): boolean {
  if (ast.isConditional(parent)) return property !== 'condition';
  if (ast.isList(parent)) return parent.filter !== undefined && property === 'items';
  return ast.isLogical(parent) && property === 'right';
}

/**
 * `loss / length(ranks(g))` needs the catalog only for a part that is known before the run. With a table for that part,
 * reports evaluate it like any other expression. `undefined` if the catalog is needed for results.
 */
export function withoutCatalog(expr: Expr, node: ast.Expression, context: Context): Expr | undefined {
  function withTables(part: Expr): Expr {
    if (needsOf(part) < NEEDS.catalog) return part;
    const table = tabulate(part, node, context);
    if (table === 'unknown') return mapParts(part, withTables);
    return typeof table === 'object' && 'op' in table ? table : part;
  }
  if (needsOf(expr) < NEEDS.catalog) return expr;
  const formula = withTables(normalForm(expr));
  return needsOf(formula) < NEEDS.catalog ? formula : undefined;
}

/** A number or a condition of a column, a chart or a claim, which each run then computes. */
function asMetric(
  node: ast.Expression,
  { type, expr }: Elaborated & { readonly expr: Expr },
  context: Context,
): Elaborated | undefined {
  if (context.phase !== 'result' || !context.computed || (type.is !== 'number' && type.is !== 'boolean'))
    return undefined;
  if (needsResults(withColumns(expr, node, context))) return undefined;
  const name = canonicalText(node);
  const earlier = context.computed.get(name);
  const isRequired = earlier !== undefined && !earlier.isOptional;
  const isOptional = !isRequired && (isInBranch(node) || whereAround(node) !== undefined);
  context.computed.set(name, { name, unit: unitOfType(type), expr, ...(isOptional && { isOptional }) });
  const metric: Expr = { op: 'name', name };
  return {
    type,
    expr: type.is === 'number' ? metric : { op: 'binary', operator: '==', left: metric, right: literal(1) },
  };
}

function reportFailure(
  node: ast.Expression,
  { code: errorCode, message, hint, inFunction }: Finding,
  context: Context,
): Elaborated {
  const spot = inFunction && spotInFunction(inFunction, node, context.model);
  const call = spot ? ` (for ${code(sourceText(node))} on line ${lineOf(node)})` : '';
  const stops = spot && AstUtils.getContainerOfType(node, ast.isExperiment);
  context.report({ ...simpleError(errorCode, message + call, hint), spot: spot ?? { node }, ...(stops && { stops }) });
  return BROKEN;
}
