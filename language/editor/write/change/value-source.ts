/** Writes the value of an argument as source text. */

import type { Catalog, Param, ParamValue } from '../../../../runtime/api/descriptor.ts';
import { unitOfParam } from '../../../../runtime/base/expr/check-param.ts';
import { formatQuantity } from '../../../../runtime/base/units/format.ts';
import { parseQuantity } from '../../../../runtime/base/units/quantity.ts';
import { completeKind } from '../../../../runtime/bodies/complete-kind.ts';
import { descriptorOf } from '../../../../runtime/bodies/kind-of-value.ts';
import * as ast from '../../../generated/ast.ts';

/** Hides the rounding errors of a conversion between units. */
const DIGITS = 12;

/** Keeps the unit of the `replaced` expression. */
export function valueSource(
  value: ParamValue,
  param: Param | undefined,
  catalog: Catalog,
  replaced?: ast.Expression,
): string {
  if (typeof value === 'number')
    return inUnitOf(replaced, value) ?? formatQuantity(value, param ? unitOfParam(param) : '', DIGITS);
  if (typeof value !== 'object') return String(value);
  if (!('kind' in value)) {
    const items = ast.isList(replaced) ? replaced.items : [];
    return `[${value.map((item, index) => valueSource(item, param, catalog, items.at(index))).join(', ')}]`;
  }
  const params = descriptorOf(value, catalog)?.params ?? {};
  const defaults = completeKind({ ...value, args: {} }, catalog).args;
  const args = Object.entries(value.args)
    .filter(([name, given]) => JSON.stringify(given) !== JSON.stringify(defaults[name]))
    .map(([name, given]) => `${name}: ${valueSource(given, params[name], catalog)}`);
  return args.length > 0 ? `${value.kind}(${args.join(', ')})` : value.kind;
}

export function scaledSource(node: ast.Expression, factor: number): string {
  const literal = ast.isQuantity(node) && inUnitOf(node, factor * Number(parseQuantity(node.text)?.value));
  const { text } = node.$cstNode!;
  return literal || `${factor} * ${ast.isNameReference(node) ? text : `(${text})`}`;
}

function inUnitOf(node: ast.Expression | undefined, value: number): string | undefined {
  const unit = ast.isQuantity(node) ? parseQuantity(node.text)?.unit : undefined;
  return unit && `${Number((value / unit.factor).toPrecision(DIGITS))}${unit.symbol === '%' ? '' : ' '}${unit.symbol}`;
}
