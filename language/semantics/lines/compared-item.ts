/** In `rule == sgd(0.1)`, the call means the same value of the axis as in `loss[rule: sgd(0.1)]`. */
import { exprOfValue } from '../../../runtime/base/expr/expr-of-value.ts';
import { sameValue, selectedValue } from '../../../runtime/base/expr/same-value.ts';
import type * as ast from '../../generated/ast.ts';
import { type Context, constantOf, type Elaborated } from '../context.ts';
import { linesRead } from './elaborate-search.ts';
import { referredAxis } from './labelled-axis.ts';

/** `found` is one side of a comparison, and `other` the other one. */
export function comparedItem(found: Elaborated, other: ast.Expression | undefined, context: Context): Elaborated {
  const axis = found.type.is === 'kind' ? referredAxis(other) : undefined;
  // The values of a line that reads other axes are only examples.
  const wanted = axis && linesRead(axis.$container).length === 0 ? constantOf(found.expr) : undefined;
  const item = axis && wanted && selectedValue(wanted, context.axisValues.get(axis.name) ?? []);
  return item && !sameValue(item, wanted) ? { ...found, expr: exprOfValue(item) } : found;
}
