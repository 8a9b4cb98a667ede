/** The error for a data set in a problem that generates its own samples. It names the kind that takes data. */
import type { AnyDescriptor } from '../../../../runtime/api/descriptor.ts';
import type * as ast from '../../../generated/ast.ts';
import type { SpottedIssue } from '../../context.ts';
import { replaceLikelyBy, simpleError } from '../../issues.ts';
import type { Type } from '../../types.ts';

/** `typeOf` must not report issues. */
export function dataForGenerator(
  call: ast.Call,
  descriptor: AnyDescriptor,
  typeOf: (node: ast.Expression) => Type,
): SpottedIssue | undefined {
  const advice = descriptor.category === 'problem' && descriptor.adviceForData;
  const first = call.args[0]?.value;
  if (!advice || !first) return undefined;
  const type = typeOf(first);
  if (type.is !== 'kind' || (type.category !== 'dataset' && type.category !== 'measurement')) return undefined;
  const message = `\`${descriptor.name}\` generates its own samples, found a data set`;
  const fixes = advice.replacement ? [replaceLikelyBy(advice.replacement)] : [];
  return { ...simpleError('type/mismatch', message, advice.hint, fixes), spot: { node: call.callee } };
}
