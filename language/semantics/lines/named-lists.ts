/** Finds the lists that a `vary` line gives by name, as in `vary g = [rows, columns]`. */
import type { AxisGroup } from '../../../runtime/api/plan.ts';
import { rowsOf, toAxisValue } from '../../../runtime/base/expr/axis-values.ts';
import * as ast from '../../generated/ast.ts';
import { cellNode } from './axis-items.ts';

/** Adds `valueNames` to the axes of a group with valid rows. */
export function withListNames(group: AxisGroup, { values: { start: list } }: ast.Vary): AxisGroup {
  const rows = rowsOf(group);
  if (!ast.isList(list) || list.iterations.length > 0 || list.items.length !== rows.length) return group;
  const axes = group.axes.map((axis, column) => {
    const names = list.items.flatMap((item, row) => {
      const cell = group.axes.length > 1 ? cellNode(item, column) : item;
      const value = rows[row][column];
      const isWholeRow = group.axes.length > 1 && cell === item;
      const name = ast.isNameReference(cell) && !isWholeRow && cell.$cstNode?.text;
      return name && Array.isArray(value) ? [[String(toAxisValue(value)), name] as const] : [];
    });
    return names.length > 0 ? { ...axis, valueNames: Object.fromEntries(names) } : axis;
  });
  return axes.some(({ valueNames }) => valueNames) ? { ...group, axes } : group;
}
