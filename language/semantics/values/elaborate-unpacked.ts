/** The values of the names in `let (a, b) = value`, as constants, columns or variables. */
import type { Expr } from '../../../runtime/api/expr.ts';
import { listCallName } from '../../../runtime/base/expr/call-names.ts';
import { unpackingMessage } from '../../../runtime/base/expr/list-functions.ts';
import type * as ast from '../../generated/ast.ts';
import { directValuesOf, isTupleLine, tupleLineOf, unpackedBy } from '../../syntax/unpacking.ts';
import { BROKEN, type Context, constantOf, type Elaborated } from '../context.ts';
import { simpleError } from '../issues.ts';
import { componentsOf } from '../methods/conversions.ts';
import { describeType } from '../types.ts';
import { elaborate, literal } from './elaborate-expression.ts';

/** The value of any `let`. */
export function elaborateLetValue(node: ast.LetDeclaration, context: Context): Elaborated {
  const line = tupleLineOf(node);
  if (line) return elaborateUnpacked(node, line, context);
  const found = elaborate(node.value, context);
  if (!isTupleLine(node)) return found;
  return checkedTuple(node, found.type.is === 'vector' ? componentsOf(found) : found, context);
}

function checkedTuple(line: ast.LetDeclaration, found: Elaborated, context: Context): Elaborated {
  const { type, expr } = found;
  const wanted = unpackedBy(line).length;
  const length = knownLength(found) ?? wanted;
  if (type.is === 'unknown' || (type.is === 'list' && length === wanted)) {
    if (!expr || hasLength(expr, wanted)) return found;
    return { type, expr: { op: 'call', fn: listCallName('unpack'), args: [expr, literal(wanted)] } };
  }
  const actual = type.is === 'list' ? length : describeType(type);
  const message = unpackingMessage(wanted, actual);
  context.report({ ...simpleError('type/mismatch', message), spot: { node: line.value } });
  return BROKEN;
}

/** Whether the length is certain, so that the run need not check it. */
function hasLength(expr: Expr, length: number): boolean {
  if (expr.op === 'if') return hasLength(expr.whenTrue, length) && hasLength(expr.whenFalse, length);
  if (expr.op === 'apply') return hasLength(expr.body, length);
  return expr.op === 'list' && expr.items.length === length;
}

export function knownLength({ type, expr }: Elaborated): number | undefined {
  if (type.is === 'list' && type.items) return type.items.length;
  const items = expr?.op === 'list' ? expr.items : constantOf(expr);
  return Array.isArray(items) ? items.length : undefined;
}

function elaborateUnpacked(node: ast.LetDeclaration, line: ast.LetDeclaration, context: Context): Elaborated {
  const index = unpackedBy(line).indexOf(node);
  const direct = directValuesOf(line);
  if (direct) return elaborate(direct[index], context);
  const { type, expr } = elaborate((node.value as ast.Index).target, context);
  const item = type.is === 'list' ? (type.items?.[index] ?? type.item) : type;
  // A column then reads only its own metrics, and can be known before the run.
  if (expr?.op === 'list') return { type: item, expr: expr.items[index] };
  return { type: item, expr: expr && { op: 'index', target: expr, indices: [literal(index)] } };
}
