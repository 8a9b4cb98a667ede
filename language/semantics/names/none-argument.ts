/** Explains Python's `None` as the value of a named argument, which is omitted here instead. */
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { type SpottedIssue, sourceText } from '../context.ts';
import type { Expectation } from '../expectation.ts';
import { code, replaceLikelyBy, simpleError } from '../issues.ts';
import { kindsSpelled } from '../values/mistakes/kinds-called.ts';
import { referredName } from './referred-name.ts';

export function noneAsArgument(
  node: ast.NameReference,
  expected: Expectation | undefined,
  catalog: Catalog,
): SpottedIssue | undefined {
  const argument = node.$container;
  if (referredName(node) !== 'None' || !ast.isArgument(argument) || !argument.name || !expected?.param)
    return undefined;
  const { type, param } = expected;
  const call = argument.$container;
  // These have their own word for it, such as `false` or `uncompressed`.
  if (type.is === 'boolean' || type.is === 'choice' || !ast.isCall(call)) return undefined;
  if (type.is === 'kind' && kindsSpelled('none', type.category, catalog).length > 0) return undefined;
  const others = call.args.filter((other) => other !== argument).map(sourceText);
  // With a default, `None` could also mean that the feature is off. Comments between the arguments would be lost.
  const isSafe = param.optional === true && param.default === undefined && !/\/[/*]/.test(sourceText(call));
  const replacement = `${sourceText(call.callee)}(${others.join(', ')})`;
  const fix = { ...replaceLikelyBy(replacement, isSafe), title: `Remove ${code(argument.name)}` };
  const hint = `omit ${code(argument.name)}, or give it a value`;
  return { ...simpleError('name/unknown', 'there is no name `None`', hint, [fix]), spot: { node: call } };
}
