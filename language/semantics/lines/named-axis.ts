/** The axis that an argument names, such as `over: size`; reports other values. */
import { AstUtils } from 'langium';
import * as ast from '../../generated/ast.ts';
import { type Context, sourceText } from '../context.ts';
import { axesOf, findAxis } from '../expectation.ts';
import { unknownName } from '../issues.ts';
import { referredName } from '../names/referred-name.ts';

export function namedAxis({ value }: Pick<ast.Argument, 'value'>, context: Context): ast.Axis | undefined {
  if (!value) return undefined;
  const axis = ast.isNameReference(value) ? findAxis(value, referredName(value)) : undefined;
  if (axis) return axis;
  const names = axesOf(AstUtils.getContainerOfType(value, ast.isExperiment)).map(({ name }) => name);
  context.report({ ...unknownName('axis', sourceText(value), names), spot: { node: value } });
  return undefined;
}

/** The items of `over: [lr, b]`, or the single value of `over: lr`. */
export function itemsOfOver(call: ast.Call): readonly ast.Expression[] {
  const value = call.args.find(({ name }) => name === 'over')?.value;
  if (ast.isList(value) && value.items.length > 0 && value.iterations.length === 0) return value.items;
  return value ? [value] : [];
}
