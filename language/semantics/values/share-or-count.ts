/** Explains an integer that is given for a share where the kind also takes a count, as in `topK(1)`. */
import type { AnyDescriptor, Param } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { type Context, sourceText } from '../context.ts';
import { replaceBy, simpleError, warning } from '../issues.ts';

/** Returns whether it has reported an error. */
export function checkCountAsShare(
  { name, params }: AnyDescriptor,
  param: Param,
  argument: ast.Argument,
  context: Context,
): boolean {
  if (param !== params.share || param.kind !== 'fraction' || !params.count?.optional) return false;
  const declaration = ast.isNameReference(argument.value) ? argument.value.target?.ref : undefined;
  const literal = sourceText((ast.isLetDeclaration(declaration) && declaration.value) || argument.value);
  if (!/^[1-9]\d*$/.test(literal) || (argument.name && literal === '1')) return false;
  const count = `count: ${sourceText(argument.value)}`;
  const hint = `write \`${name}(${count})\` for a number of coordinates, or a percentage such as \`${name}(1%)\``;
  const issue =
    literal === '1'
      ? warning('value/share-of-one', `a \`share\` of 1 is 100%, so \`${name}\` keeps every coordinate`, hint)
      : simpleError('value/range', `\`share\` of \`${name}\` must be at most 1, found ${literal}`, hint);
  const isOnlyPositional = argument.$container.args.every((other) => other === argument || other.name);
  const percentage = `${argument.name ? 'share: ' : ''}${literal}%`;
  const fixes = [...(isOnlyPositional ? [count] : []), ...(Number(literal) <= 100 ? [percentage] : [])];
  context.report({ ...issue, fixes: fixes.map((text) => replaceBy(text)), spot: { node: argument } });
  return literal !== '1';
}
