/** Checks the functions that order lists, and the concatenation `a + b`. */
import { LIST_CALLS, type ListFunction, listCallName } from '../../../runtime/base/expr/list-functions.ts';
import type * as ast from '../../generated/ast.ts';
import { BROKEN, type Context, type Elaborated, sourceText } from '../context.ts';
import { simpleError } from '../issues.ts';
import { describeType, fits, PURE_NUMBER, type Type, UNKNOWN } from '../types.ts';
import { localsAround } from './body-locals.ts';
import { hasUntypedItems } from './elaborate-lists.ts';
import type { Target } from './elaborate-target.ts';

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
