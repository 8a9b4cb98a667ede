/** Whether an expression is a list, from the syntax tree alone, because linking needs to match arguments to parameters. */

import { type AstNode, AstUtils } from 'langium';
import * as ast from '../../generated/ast.ts';
import { localsAround } from '../bodies/body-locals.ts';
import { resultOf } from '../bodies/fn-results.ts';
import { givenNamesAt } from '../bodies/given-names.ts';
import { indicesOf } from '../bodies/items.ts';
import { typeOfName } from '../bodies/type-names.ts';
import { overloadsAt } from '../functions/lookup.ts';
import { resultTypeOf } from '../functions/param-types.ts';
import { declarationsNamed } from '../names/declaration-index.ts';
import { referredName } from '../names/referred-name.ts';
import type { Type } from '../types.ts';

export const isListValue = (value: ast.Expression | undefined): boolean => nestingOf(value, new Set()) > 0;

const nestingOfType = (type: Type | undefined): number => (type?.is === 'list' ? 1 + nestingOfType(type.item) : 0);

/** 1 for a list of numbers, 2 for a list of lists. `seen` ends cyclic definitions. */
function nestingOf(node: AstNode | undefined, seen: Set<AstNode>): number {
  if (!node || seen.has(node)) return 0;
  seen.add(node);
  const of = (part: AstNode | undefined): number => nestingOf(part, seen);
  if (ast.isList(node)) return 1 + of(node.items[0]);
  if (ast.isGroup(node)) return node.items.length === 1 ? of(node.items[0]) : 0;
  if (ast.isConditional(node)) return of(node.whenTrue);
  if (ast.isArithmetic(node)) return node.operator === '+' ? of(node.right) : 0;
  if (ast.isIndex(node)) return Math.max(0, of(node.target) - indicesOf(node).length);
  if (ast.isLetDeclaration(node)) return of(node.value);
  if (ast.isParameter(node)) return nestingOfType(typeOfName(node.type));
  if (ast.isBinding(node) || ast.isAxis(node)) {
    const values = node.$container.values?.start;
    const names = ast.isAxis(node) ? node.$container.axes : node.$container.names;
    if (names.length === 1) return Math.max(0, of(values) - 1);
    const tuple = ast.isList(values) ? values.items[0] : undefined;
    return ast.isGroup(tuple) ? of(tuple.items[node.$containerIndex ?? 0]) : 0;
  }
  if (ast.isCall(node) && ast.isNameReference(node.callee)) {
    const name = referredName(node.callee);
    const [declared] = declarationsNamed(node, name).filter((one) => !ast.isLetDeclaration(one));
    if (declared) return of(ast.isFnDeclaration(declared) ? resultOf(declared) : declared.value);
    const [overload] = overloadsAt(node, name);
    return nestingOfType(overload && resultTypeOf(overload));
  }
  if (!ast.isNameReference(node)) return 0;
  const name = referredName(node);
  const lines = AstUtils.getContainerOfType(node, ast.isExperiment)?.statements ?? [];
  const definition =
    localsAround(node, name).at(0) ??
    lines
      .filter(ast.isVary)
      .flatMap(({ axes }) => axes)
      .find((axis) => axis.name === name) ??
    [...lines, ...declarationsNamed(node, name)].find((one) => ast.isLetDeclaration(one) && one.name === name);
  return definition ? of(definition) : nestingOfType(givenNamesAt(node).find((one) => one.name === name)?.type);
}
