/** Checks calls of `zip` and `enumerate`. */
import { listCallName } from '../../../runtime/base/expr/call-names.ts';
import { type ListFunction, unequalLengths } from '../../../runtime/base/expr/list-functions.ts';
import * as ast from '../../generated/ast.ts';
import { BROKEN, type Context, type Elaborated } from '../context.ts';
import { argumentsByParam } from '../functions/arguments-by-param.ts';
import { simpleError } from '../issues.ts';
import { isVectorList } from '../methods/conversions.ts';
import { PURE_NUMBER, tupleOf } from '../types.ts';
import { elaborateAs, isDefined } from '../values/elaborate-expression.ts';
import { knownLength } from '../values/elaborate-unpacked.ts';
import { itemTypeOf } from './list-operations.ts';
import { GIVEN_TYPES } from './type-names.ts';

export function elaborateZip(node: ast.Call, fn: ListFunction, context: Context): Elaborated {
  const hasMore =
    fn.params.at(-1)?.isVariadic && node.args.length > fn.params.length && node.args.every(({ name }) => !name);
  const args = hasMore ? node.args : argumentsByParam(node, fn, context);
  if (!args) return BROKEN;
  const expected = { type: GIVEN_TYPES.list, what: `\`${fn.name}\`` };
  const lists = args.map((argument) => elaborateAs(argument?.value, expected, context));
  const mismatch = unequalLengths(lists.map(knownLength).filter(isDefined));
  if (mismatch) {
    context.report({ ...simpleError('type/list', mismatch), spot: { node } });
    return BROKEN;
  }
  if (lists.some(({ type }) => isVectorList(type)) && !isUnpackedByLoop(node)) {
    const message = `a list cannot hold tuples of vectors, so a loop must unpack this \`${fn.name}\` directly`;
    const hint = `as in \`for (a, b) in ${fn.name}(…)\``;
    context.report({ ...simpleError('type/list', message, hint), spot: { node } });
    return BROKEN;
  }
  const items = lists.map(({ type }) => itemTypeOf(type));
  const exprs = lists.map(({ expr }) => expr);
  return {
    type: { is: 'list', item: tupleOf(fn.gives === 'indexedItems' ? [PURE_NUMBER, ...items] : items) },
    expr: exprs.every(isDefined) ? { op: 'call', fn: listCallName(fn.name), args: exprs } : undefined,
  };
}

const isUnpackedByLoop = ({ $container: span }: ast.Call): boolean =>
  ast.isIteration(span.$container) && span.$container.names.length > 1;
