/** Explains `h100(gpus: 32)`: the number counts all ranks, where the parameter counts those of one node. */
import type { AnyDescriptor, AnyValues, Catalog } from '../../../../runtime/api/descriptor.ts';
import type { Value } from '../../../../runtime/api/expr.ts';
import type * as ast from '../../../generated/ast.ts';
import type { SpottedIssue } from '../../context.ts';
import { paramAt } from '../../expectation.ts';
import { outOfRange, replaceBy } from '../../issues.ts';

/** `undefined` if the value is in range, or no number of whole nodes. */
export function ranksForNodes(
  descriptor: AnyDescriptor,
  argument: ast.Argument,
  name: string,
  value: Value | undefined,
  catalog: Catalog,
): SpottedIssue | undefined {
  const max = descriptor.params[name]?.max;
  if (descriptor.category !== 'topology' || typeof value !== 'number' || !max || value <= max) return undefined;
  const required = Object.entries(descriptor.params).filter(([, param]) => !param.optional);
  const smallest = required.map(([one, param]) => [one, param.default ?? param.min]);
  const oneNode: AnyValues = Object.fromEntries(smallest);
  if (smallest.some(([, usual]) => usual === undefined) || oneNode[name] !== max) return undefined;
  const whole = descriptor.firstRanks?.(oneNode, value);
  if (!whole || descriptor.shape(oneNode).nRanks !== max) return undefined;
  const sets = Object.keys(whole).filter((one) => whole[one] !== oneNode[one]);
  const written = sets.map((one) => `${one}: ${whole[one]}`).join(', ');
  const isGiven = argument.$container.args.some((other) => sets.includes(paramAt(other, catalog)?.name ?? ''));
  return {
    ...outOfRange(`\`${name}\` of \`${descriptor.name}\``, `must be at most ${max}, found ${value}`),
    hint: `this argument is a count per node: for a total of ${value}, write \`${written}\``,
    fixes: [replaceBy(isGiven ? `${name}: ${max}` : written)],
    spot: { node: argument },
  };
}
