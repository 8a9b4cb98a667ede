/** Warns of a constant index outside of its list, where it would only fail after the run. */
import { type AstNode, AstUtils } from 'langium';
import type { Expr } from '../../../runtime/api/expr.ts';
import { indexError } from '../../../runtime/base/expr/lists.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { indicesOf } from '../bodies/items.ts';
import { type Context, constantOf, sourceText } from '../context.ts';
import { replaceBy, warning } from '../issues.ts';
import { UNKNOWN } from '../types.ts';
import { knownLength } from './elaborate-unpacked.ts';

export function checkConstantIndex(node: ast.Index, target: Expr, indices: readonly Expr[], context: Context): void {
  if (isEvaluatedByChecker(node, context)) return;
  for (const [depth, indexNode] of indicesOf(node).entries()) {
    const index = constantOf(indices[depth]);
    if (typeof index !== 'number') return;
    const list: Expr = depth === 0 ? target : { op: 'index', target, indices: indices.slice(0, depth) };
    const length = knownLength({ type: UNKNOWN, expr: list });
    const message = length === undefined ? undefined : indexError(length, index);
    if (!message || isGuarded(node)) continue;
    const countsFromEnd = depth === 0 && Number.isInteger(index) && index < 0 && -index <= Number(length);
    const fixes = countsFromEnd ? [replaceBy(`length(${sourceText(node.target)}) - ${-index}`)] : [];
    context.report({ ...warning('value/index', message), fixes, spot: { node: indexNode } });
  }
}

/** Kinds, axes and the arguments of an operation have errors of their own. */
function isEvaluatedByChecker(node: ast.Index, { phase }: Context): boolean {
  if (phase === 'result' || phase === 'step') return false;
  return AstUtils.hasContainerOfType(
    node,
    (one) => ast.isKindDeclaration(one) || ast.isExperiment(one) || ast.isBlock(one),
  );
}

/** Whether a constant may switch the node off, as in `if length(list) > 2 then list[2] else 0`. */
function isGuarded(node: AstNode): boolean {
  const parent = node.$container;
  if (!parent) return false;
  const guards = guardsIn(parent).flatMap((guard) => (guard && guard !== node ? nodesIn(guard) : []));
  return guards.some(isConstant) || isGuarded(parent);
}

const isConstant = (node: AstNode): boolean =>
  ast.isFlag(node) || (ast.isNameReference(node) && ast.isLetDeclaration(node.target?.ref));

function guardsIn(node: AstNode): readonly (AstNode | undefined)[] {
  if (ast.isConditional(node)) return [node.condition];
  if (ast.isLogical(node)) return [node.left];
  if (ast.isList(node)) return [node.filter];
  return ast.isExpect(node) ? [node.where] : [];
}
