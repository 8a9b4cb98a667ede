/** Checks the functions of lists, and the concatenation `a + b`. */

import { listCallName } from '../../../runtime/base/expr/call-names.ts';
import { LIST_CALLS, type ListFunction } from '../../../runtime/base/expr/list-functions.ts';
import { timesDimension } from '../../../runtime/base/units/dimension.ts';
import { freeName } from '../../editor/actions/free-name.ts';
import * as ast from '../../generated/ast.ts';
import { sliceAsComprehension } from '../../syntax/python-habits.ts';
import { BROKEN, type Context, type Elaborated, type SpottedIssue, sourceText } from '../context.ts';
import { argumentsByParam } from '../functions/arguments-by-param.ts';
import { checkConstantArguments } from '../functions/check-constant-arguments.ts';
import { typeOfFunctionParam } from '../functions/param-types.ts';
import { code, replaceBy, simpleError } from '../issues.ts';
import { referredName } from '../names/referred-name.ts';
import { describeType, fits, isNumber, numberOf, PURE_NUMBER, type Type, UNKNOWN } from '../types.ts';
import { topLevelOf } from '../unaffected-experiments.ts';
import { conform, elaborateAs, isDefined } from '../values/elaborate-expression.ts';
import { localsAround } from './body-locals.ts';
import { hasUntypedItems } from './elaborate-lists.ts';
import type { Target } from './elaborate-target.ts';
import { elaborateZip } from './elaborate-zip.ts';
import { isGraphCode } from './given-names.ts';

export const itemTypeOf = (type: Type): Type => (type.is === 'list' ? type.item : UNKNOWN);

const isOrdered = (type: Type): boolean =>
  type.is === 'list' ? (type.items ?? [type.item]).every(isOrdered) : type.is !== 'kind' && type.is !== 'vector';

const ITEM_RULES: Readonly<Record<ListFunction['items'], { accepts(item: Type): boolean; readonly needs: string }>> = {
  any: { accepts: () => true, needs: '' },
  ordered: { accepts: isOrdered, needs: 'compares numbers or tuples of numbers' },
  numbers: { accepts: ({ is }) => is === 'number' || is === 'unknown', needs: 'takes a list of numbers' },
};

/** `first` is the first argument, if it has been elaborated to choose this overload. */
export function elaborateListCall(node: ast.Call, fn: ListFunction, context: Context, first?: Elaborated): Elaborated {
  if (fn.gives === 'tuples' || fn.gives === 'indexedItems') return elaborateZip(node, fn, context);
  const args = argumentsByParam(node, fn, context) as readonly ast.Argument[] | undefined;
  if (!args) return BROKEN;
  const values = args.map((argument, i) => {
    const expected = { type: typeOfFunctionParam(fn.params[i]), what: `\`${fn.params[i].name}\` of \`${fn.name}\`` };
    if (first && argument === node.args[0]) return conform(argument.value, first, expected, context);
    return elaborateAs(argument.value, expected, context);
  });
  const items = values.filter((_, i) => fn.params[i].takes === 'list').map(({ type }) => itemTypeOf(type));
  const wrong = items.findIndex((item) => !ITEM_RULES[fn.items].accepts(item));
  if (wrong >= 0) {
    const message = `\`${fn.name}\` ${ITEM_RULES[fn.items].needs}, found ${describeType(items[wrong])}`;
    context.report({ ...simpleError('type/mismatch', message), spot: { node: args[wrong] } });
    return BROKEN;
  }
  const exprs = values.map(({ expr }) => expr);
  if (fn.params.some(({ takes }) => takes !== 'list')) checkConstantArguments(node, fn, exprs, context);
  const [item, other = item] = items;
  const itemProduct =
    isNumber(item) && isNumber(other) ? numberOf(timesDimension(item.dimension, other.dimension, 1)) : UNKNOWN;
  const types = { list: { is: 'list', item }, item, number: PURE_NUMBER, itemProduct } as const;
  return {
    type: types[fn.gives],
    expr: exprs.every(isDefined) ? { op: 'call', fn: listCallName(fn.name), args: exprs } : undefined,
  };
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
  if (node.operator !== '*' || !hasOneItem || !isGraphCode(node)) return undefined;
  const index = freeName('i', sourceText(topLevelOf(node)));
  const text = `[${sourceText(list.items[0])} for ${index} in 0 ..< ${sourceText(count)}]`;
  const issue = simpleError('type/mismatch', '`*` does not repeat a list', `write ${code(text)}`, [replaceBy(text)]);
  return { ...issue, spot: { node } };
}

/** The issue for Python's `path[i:j]`, which has the syntax of `time[axis: value]`. */
export function slicedList(node: ast.Index): SpottedIssue | undefined {
  if (node.axes.length !== 1 || !isGraphCode(node)) return undefined;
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
  if (itemTypeOf(type).is === 'vector') {
    const message = `\`${target.name}\` began as \`[]\`, which cannot hold vectors`;
    const hint = 'begin with the first vector, as in `[x]`, or use a comprehension';
    context.report({ ...simpleError('type/list', message, hint), spot: { node } });
  }
  const [local] = localsAround(node, target.name);
  context.locals.set(
    local,
    target.indices.reduce<Type>((item) => ({ is: 'list', item }), type),
  );
}
