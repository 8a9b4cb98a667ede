/** Finds the unit in which a `vary` or `search` line writes the values of an axis, so that results show them in it. */
import type { AstNode } from 'langium';
import type { ShownUnit } from '../../../runtime/api/report.ts';
import { baseUnitOf } from '../../../runtime/base/units/dimension.ts';
import { shownLike } from '../../../runtime/base/units/format.ts';
import { parseQuantity } from '../../../runtime/base/units/quantity.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';

/** `unit` is the base unit of the axis. `undefined` if the line mixes units, or uses those that results have anyway. */
export function writtenUnit({ values, axes }: ast.Vary, index: number, unit: string): ShownUnit | undefined {
  if (!values?.start) return undefined;
  const cells = axes.length > 1 && ast.isList(values.start) ? values.start.items.map(cellAt(index)) : [values];
  const units = cells
    .flatMap((cell) => quantitiesIn(cell, new Set()))
    .flatMap(({ text }) => parseQuantity(text)?.unit ?? [])
    .filter(({ dimension }) => baseUnitOf(dimension) === unit);
  // Minutes and hours are shown beside seconds.
  const shown = new Set(units.map(shownLike).filter((like) => unit !== 's' || like !== undefined));
  return shown.size === 1 ? [...shown][0] : undefined;
}

const cellAt =
  (index: number) =>
  (row: ast.Expression): AstNode =>
    (ast.isGroup(row) && row.items[index]) || row;

/** Also those of the constants that the node names. */
function quantitiesIn(node: AstNode, seen: Set<AstNode>): readonly ast.Quantity[] {
  if (seen.has(node)) return [];
  seen.add(node);
  return nodesIn(node).flatMap((inner) => {
    if (ast.isQuantity(inner)) return [inner];
    const named = ast.isNameReference(inner) ? inner.target?.ref : undefined;
    return ast.isLetDeclaration(named) ? quantitiesIn(named, seen) : [];
  });
}
