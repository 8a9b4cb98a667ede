/** Whether an expression is a list, from the syntax tree alone, because linking needs to match arguments to parameters. */

import { type AstNode, AstUtils } from 'langium';
import * as ast from '../../generated/ast.ts';
import { tupleLineOf, unpackedBy } from '../../syntax/unpacking.ts';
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
import { zippedLists } from './zipped-lists.ts';

export const isListValue = (value: ast.Expression | undefined): boolean => nestingOf(value, new Set()) > 0;

/** Whether it is a list in brackets or a range, and not a name or a call. */
export const isWrittenList = (value: ast.Expression | undefined): boolean =>
  ast.isList(value) ||
  ast.isIntegerRange(value) ||
  (ast.isGroup(value) && value.items.length === 1 && ast.isIntegerRange(value.items[0]));

const nestingOfType = (type: Type | undefined): number => (type?.is === 'list' ? 1 + nestingOfType(type.item) : 0);

/** The first tuple or list that an expression can be, through names, conditions, functions and items. */
function writtenItems(node: AstNode | undefined, seen: Set<AstNode>): readonly ast.Expression[] | undefined {
  if (!node || seen.has(node)) return undefined;
  seen.add(node);
  const of = (part: AstNode | undefined) => writtenItems(part, seen);
  if (ast.isGroup(node) && node.items.length === 1) return of(node.items[0]);
  if (ast.isGroup(node) || ast.isList(node)) return node.items;
  if (ast.isConditional(node)) return of(node.whenTrue);
  if (ast.isLetDeclaration(node)) return of(node.value);
  if (ast.isNameReference(node)) return of(definitionOf(node));
  if (ast.isIndex(node)) return of(of(node.target)?.[0]);
  if (!ast.isCall(node) || !ast.isNameReference(node.callee)) return undefined;
  const fn = declarationsNamed(node, referredName(node.callee)).find(ast.isFnDeclaration);
  return fn && of(resultOf(fn));
}

/** 1 for a list of numbers, 2 for a list of lists. `seen` ends cyclic definitions. */
function nestingOf(node: AstNode | undefined, seen: Set<AstNode>): number {
  if (!node || seen.has(node)) return 0;
  seen.add(node);
  const of = (part: AstNode | undefined): number => nestingOf(part, seen);
  if (ast.isList(node)) return 1 + of(node.items[0]);
  if (ast.isIntegerRange(node)) return 1;
  if (ast.isGroup(node)) return node.items.length === 1 ? of(node.items[0]) : 0;
  if (ast.isConditional(node)) return of(node.whenTrue);
  if (ast.isArithmetic(node)) return node.operator === '+' ? of(node.right) : 0;
  if (ast.isIndex(node)) return Math.max(0, of(node.target) - indicesOf(node).length);
  if (ast.isLetDeclaration(node)) {
    const line = tupleLineOf(node);
    const item = line && writtenItems(line, new Set())?.[unpackedBy(line).indexOf(node)];
    return of(item ?? node.value);
  }
  if (ast.isParameter(node)) return nestingOfType(typeOfName(node.type));
  if (ast.isBinding(node) || ast.isAxis(node)) {
    const values = node.$container.values?.start;
    const names = ast.isAxis(node) ? node.$container.axes : node.$container.names;
    if (names.length === 1) return Math.max(0, of(values) - 1);
    const lists = zippedLists(values);
    if (lists) return Math.max(0, of(lists[node.$containerIndex ?? 0]) - 1);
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
  const definition = definitionOf(node);
  return definition
    ? of(definition)
    : nestingOfType(givenNamesAt(node).find((one) => one.name === referredName(node))?.type);
}

function definitionOf(node: ast.NameReference): AstNode | undefined {
  const name = referredName(node);
  const lines = AstUtils.getContainerOfType(node, ast.isExperiment)?.statements ?? [];
  return (
    localsAround(node, name).at(0) ??
    lines
      .filter(ast.isVary)
      .flatMap(({ axes }) => axes)
      .find((axis) => axis.name === name) ??
    [...lines, ...declarationsNamed(node, name)].find((one) => ast.isLetDeclaration(one) && one.name === name)
  );
}
