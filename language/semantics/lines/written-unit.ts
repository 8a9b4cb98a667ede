/** Finds the unit in which a file writes the values of an axis or its bandwidths, so that they are shown in it. */
import { type AstNode, AstUtils } from 'langium';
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
  return sharedUnit(
    cells.flatMap((cell) => quantitiesIn(cell, ast.isLetDeclaration, new Set())),
    unit,
  );
}

/** The same for the bandwidths in a node, and in the constants and topologies that it names. */
export function writtenBandwidthUnit(node: AstNode): ShownUnit | undefined {
  const isFollowed = (named: AstNode): boolean => ast.isLetDeclaration(named) || ast.isKindDeclaration(named);
  const quantities = quantitiesIn(node, isFollowed, new Set());
  // The limit of a claim is no bandwidth of a cable.
  return sharedUnit(
    quantities.filter((one) => !AstUtils.hasContainerOfType(one, ast.isExpect)),
    'B/s',
  );
}

function sharedUnit(quantities: readonly ast.Quantity[], unit: string): ShownUnit | undefined {
  const units = quantities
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

/** Includes the quantities of the declarations that the node names, if `isFollowed` accepts them. */
function quantitiesIn(
  node: AstNode,
  isFollowed: (named: AstNode) => boolean,
  seen: Set<AstNode>,
): readonly ast.Quantity[] {
  if (seen.has(node)) return [];
  seen.add(node);
  return nodesIn(node).flatMap((inner) => {
    if (ast.isQuantity(inner)) return [inner];
    const named = ast.isNameReference(inner) ? inner.target?.ref : undefined;
    return named && isFollowed(named) ? quantitiesIn(named, isFollowed, seen) : [];
  });
}
