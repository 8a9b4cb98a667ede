/** Explains why `lr = 1` refuses 0.5: an integer default makes the parameter a `count`. */
import { type AstNode, AstUtils } from 'langium';
import * as ast from '../../../generated/ast.ts';
import { hasCounts } from '../../../syntax/literal-type.ts';
import { hasInferredType } from '../../../syntax/lowering.ts';
import { nodesIn } from '../../../syntax/walk-tree.ts';
import { type SpottedIssue, sourceText } from '../../context.ts';
import { code } from '../../issues.ts';
import { declaredParameter } from '../../names/references.ts';

/** The parameters with an inferred `count` that get a value from the node: an argument, a call, or a part of an axis. */
export function inferredCountsAt(node: AstNode): readonly ast.Parameter[] {
  const line = AstUtils.getContainerOfType(node, ast.isVary);
  const uses = line
    ? nodesIn(line.$container).filter((one) => ast.isNameReference(one) && one.target?.ref?.$container === line)
    : [];
  const marked = node.$containerProperty === 'callee' ? (node.$container ?? node) : node;
  const args = [...nodesIn(marked), ...uses].flatMap((one) => AstUtils.getContainerOfType(one, ast.isArgument) ?? []);
  const parameters = new Set(args.flatMap((argument) => declaredParameter(argument) ?? []));
  return [...parameters].filter((parameter) => hasInferredType(parameter) && hasCounts(parameter.type));
}

/** `lr = 1.0` */
export const withRealDefault = (parameter: ast.Parameter): string =>
  `${parameter.name} = ${sourceText(parameter.default).replace(/[\d_]+/, '$&.0')}`;

export function withInferredCountHint(issue: SpottedIssue): SpottedIssue {
  if (issue.code !== 'value/range') return issue;
  const parameter = inferredCountsAt(issue.spot.node).find(({ name }) => issue.message.includes(code(name)));
  return parameter ? { ...issue, hint: realDefaultHint(parameter) } : issue;
}

export const realDefaultHint = (parameter: ast.Parameter): string =>
  `the default of ${code(parameter.name)} makes it a \`count\`; for other numbers, declare it as ${code(withRealDefault(parameter))}`;
