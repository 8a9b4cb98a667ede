/** What the syntax tree says about the items of a `vary` or `search` line, before names are linked. */

import type { Catalog } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { calleeName, findAxis } from '../expectation.ts';
import { precedesCatalog } from '../functions/lookup.ts';
import { declarationsNamed } from '../names/declaration-index.ts';

/** The value of an axis in a row of its line: the item itself, or a part of its tuple. */
export function cellNode(item: ast.Expression, index: number): ast.Expression {
  return ast.isGroup(item) && item.items.length > 1 ? (item.items[index] ?? item) : item;
}

/** Empty unless the values are written as a list. */
export function itemsOfAxis(axis: ast.Axis): readonly ast.Expression[] {
  const { values, axes } = axis.$container;
  if (!ast.isList(values?.start) || values.operator || values.start.iterations.length > 0) return [];
  return values.start.items.map((item) => cellNode(item, axes.indexOf(axis)));
}

export interface CalledAxis {
  readonly axis: ast.Axis;
  readonly kinds: readonly ast.NameReference[];
}

/** The axis in `method(lr: 0.1)` with `vary method = [sgd, adam]`. A kind or function of that name takes precedence. */
export function calledAxis(call: ast.Call, catalog: Catalog): CalledAxis | undefined {
  const name = calleeName(call);
  const axis = name === undefined ? undefined : findAxis(call, name);
  if (!axis) return undefined;
  const kinds = itemsOfAxis(axis);
  if (kinds.length === 0 || !kinds.every(ast.isNameReference)) return undefined;
  const others = [...catalog.kinds, ...declarationsNamed(call, axis.name)];
  return precedesCatalog(axis.name) || others.some((other) => other.name === name) ? undefined : { axis, kinds };
}
