/** Checks the functions that order lists, and the concatenation `a + b`. */

import { LIST_CALLS, type ListFunction, listCallName } from '../../../runtime/base/expr/list-functions.ts';
import { freeName } from '../../editor/free-name.ts';
import * as ast from '../../generated/ast.ts';
import { sliceAsComprehension } from '../../syntax/python-habits.ts';
import { BROKEN, type Context, type Elaborated, type SpottedIssue, sourceText } from '../context.ts';
import { code, replaceBy, simpleError } from '../issues.ts';
import { referredName } from '../names/referred-name.ts';
import { describeType, fits, PURE_NUMBER, type Type, UNKNOWN } from '../types.ts';
import { topLevelOf } from '../unaffected-experiments.ts';
import { localsAround } from './body-locals.ts';
import { hasUntypedItems } from './elaborate-lists.ts';
import type { Target } from './elaborate-target.ts';
import { hasNetworkFunctions } from './given-names.ts';

export const itemTypeOf = (type: Type): Type => (type.is === 'list' ? type.item : UNKNOWN);

const isOrdered = (type: Type): boolean =>
  type.is === 'list' ? (type.items ?? [type.item]).every(isOrdered) : type.is !== 'kind';

export function elaborateListCall(node: ast.Call, fn: ListFunction, list: Elaborated, context: Context): Elaborated {
  const item = itemTypeOf(list.type);
  if (fn.isOrdering && !isOrdered(item)) {
    const message = `\`${fn.name}\` compares numbers or tuples of numbers, found ${describeType(item)}`;
    context.report({ ...simpleError('type/mismatch', message), spot: { node: node.args[0] } });
    return BROKEN;
  }
  const types = { list: { is: 'list', item }, item, number: PURE_NUMBER } as const;
  return { type: types[fn.gives], expr: list.expr && { op: 'call', fn: listCallName(fn.name), args: [list.expr] } };
}

/** At least one side is a list. */
export function elaborateConcatenation(
  node: ast.Arithmetic,
  left: Elaborated,
  right: Elaborated,
  context: Context,
): Elaborated {
  const [side, { type }] = left.type.is === 'list' ? [node.right, right] : [node.left, left];
  if (type.is !== 'list' && type.is !== 'unknown') {
    const message = `\`+\` joins a list with another list, found ${describeType(type)}`;
    context.report({
      ...simpleError('type/mismatch', message, `to add one item, write \`[${sourceText(side)}]\``),
      spot: { node: side },
    });
    return BROKEN;
  }
  const [a, b] = [left.type, right.type].map(itemTypeOf);
  if (!fits(b, a)) {
    const message = `\`+\` joins lists with the same type of items, found ${describeType(a)} and ${describeType(b)}`;
    context.report({ ...simpleError('type/mismatch', message), spot: { node: node.right } });
    return BROKEN;
  }
  return {
    type: { is: 'list', item: hasUntypedItems(a) && b.is !== 'unknown' ? b : a },
    expr: left.expr && right.expr && { op: 'call', fn: listCallName('+'), args: [left.expr, right.expr] },
  };
}

/** The issue for Python's `[0] * n`. */
export function repeatedList(node: ast.Arithmetic): SpottedIssue | undefined {
  const [list, count] = ast.isList(node.left) ? [node.left, node.right] : [node.right, node.left];
  const hasOneItem = ast.isList(list) && list.items.length === 1 && list.iterations.length === 0;
  if (node.operator !== '*' || !hasOneItem || !hasNetworkFunctions(node)) return undefined;
  const index = freeName('i', sourceText(topLevelOf(node)));
  const text = `[${sourceText(list.items[0])} for ${index} in 0 ..< ${sourceText(count)}]`;
  const issue = simpleError('type/mismatch', '`*` does not repeat a list', `write ${code(text)}`, [replaceBy(text)]);
  return { ...issue, spot: { node } };
}

/** The issue for Python's `path[i:j]`, which has the syntax of `time[axis: value]`. */
export function slicedList(node: ast.Index): SpottedIssue | undefined {
  if (node.axes.length !== 1 || !hasNetworkFunctions(node)) return undefined;
  const bounds = { from: referredName(node.axes[0]), to: sourceText(node.axes[0].value) };
  const isVariable = ast.isNameReference(node.target);
  const text = sliceAsComprehension(
    isVariable ? sourceText(node.target) : 'list',
    bounds,
    sourceText(topLevelOf(node)),
  );
  const message = `there are no slices, found ${code(sourceText(node))}`;
  return {
    ...simpleError('type/mismatch', message, `write ${code(text)}`, isVariable ? [replaceBy(text)] : []),
    spot: { node },
  };
}

/** A list that began as `[]` gets the type of the first items that are appended. */
export function inferItemType(
  node: ast.Assignment,
  target: Target,
  { type, expr }: Elaborated,
  context: Context,
): void {
  if (expr?.op !== 'call' || !LIST_CALLS.has(expr.fn) || target.type.is !== 'list' || !hasUntypedItems(target.type))
    return;
  const [local] = localsAround(node, target.name);
  context.locals.set(
    local,
    target.indices.reduce<Type>((item) => ({ is: 'list', item }), type),
  );
}
