/** Infers the type of a parameter from its default. Only literals count, because linking needs the type. */
import { parseQuantity } from '../../runtime/base/units/quantity.ts';
import * as ast from '../generated/ast.ts';
import { nameOfType } from '../semantics/bodies/type-names.ts';
import { numberOf } from '../semantics/types.ts';

/** `period = 4` is a `count`, so that `search` tries no fractions. `4.0`, `4e0` and `-4` are `real`. */
export function typeOfLiteral(node: ast.Expression | undefined): ast.TypeName | undefined {
  if (ast.isNumberLiteral(node)) return named(/^[\d_]+$/.test(node.value) ? 'count' : 'real');
  if (ast.isUnary(node) && node.operator === '-') {
    if (ast.isNumberLiteral(node.value)) return named('real');
    return ast.isQuantity(node.value) ? typeOfLiteral(node.value) : undefined;
  }
  if (ast.isFlag(node)) return named('boolean');
  if (ast.isText(node)) return named('text');
  if (ast.isQuantity(node)) {
    const quantity = parseQuantity(node.text);
    const name = quantity && nameOfType(numberOf(quantity.unit.dimension));
    return name ? named(name) : undefined;
  }
  if (!ast.isList(node) || node.iterations.length > 0) return undefined;
  const items = node.items.map(typeOfLiteral);
  if (items.length === 0 || items.includes(undefined)) return undefined;
  return named('list', items.find((item) => !hasCounts(item)) ?? items[0]);
}

/** Whether it is `count`, or a list of counts. */
export const hasCounts = (type: ast.TypeName | undefined): boolean =>
  type?.item ? hasCounts(type.item) : type?.name === 'count';

const named = (name: string, item?: ast.TypeName): ast.TypeName => ({ $type: 'TypeName', name, item }) as ast.TypeName;
