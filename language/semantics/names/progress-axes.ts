/** The axes of progress that square brackets can name in a training. An axis of the experiment takes precedence. */
import { type AstNode, AstUtils } from 'langium';
import { PROGRESS_AXIS_NAMES, type ProgressAxis } from '../../../runtime/api/progress.ts';
import * as ast from '../../generated/ast.ts';
import { referredName } from './referred-name.ts';

export function progressAxesAt(node: AstNode): readonly ProgressAxis[] {
  const statements = AstUtils.getContainerOfType(node, ast.isExperiment)?.statements ?? [];
  const taken = statements.filter(ast.isVary).flatMap(({ axes }) => axes.map(({ name }) => name));
  return statements.some(ast.isTrain) ? PROGRESS_AXIS_NAMES.filter((name) => !taken.includes(name)) : [];
}

export const progressAxisOf = (argument: ast.AxisArgument): ProgressAxis | undefined =>
  progressAxesAt(argument).find((name) => name === referredName(argument));
