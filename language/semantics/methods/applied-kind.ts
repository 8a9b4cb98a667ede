/** Explains `topK(v, 0.1)` in a method, which is written `topK(0.1)(v)`. */

import type { AnyDescriptor } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { type Context, type SpottedIssue, sourceText } from '../context.ts';
import { paramOfArgument } from '../expectation.ts';
import { code, replaceLikelyBy, simpleError } from '../issues.ts';
import { elaborate } from '../values/elaborate-expression.ts';
import { isCallable } from './called-value.ts';
import { methodAround } from './method-around.ts';

export function appliedAmongArguments(node: ast.Call, kind: AnyDescriptor, context: Context): SpottedIssue | undefined {
  if (!isCallable(kind.category) || ast.isCall(node.$container) || !methodAround(node)) return undefined;
  const silent = { ...context, report: () => {} };
  const vectors = node.args.filter(
    (argument) =>
      argument.name === undefined &&
      !['kind', 'list'].includes(paramOfArgument(kind, node, argument)?.item.is ?? '') &&
      elaborate(argument.value, silent).type.is === 'vector',
  );
  if (vectors.length === 0) return undefined;
  const listOf = (args: readonly ast.Argument[]): string => `(${args.map(sourceText).join(', ')})`;
  const meant = sourceText(node.callee) + listOf(node.args.filter((one) => !vectors.includes(one))) + listOf(vectors);
  const message = `the arguments of ${code(kind.name)} are its settings, found the vector ${code(sourceText(vectors[0]))}`;
  const hint = `write its arguments first, then the value that it is applied to: ${code(meant)}`;
  return { ...simpleError('type/mismatch', message, hint, [replaceLikelyBy(meant)]), spot: { node } };
}
