/** Explains `cosine(100)(step)` in a chart or column, where the metric `learningRate` has the values of a schedule. */
import * as ast from '../../../generated/ast.ts';
import { kindNamed } from '../../bodies/declared-kinds.ts';
import type { Context, SpottedIssue } from '../../context.ts';
import { calleeName } from '../../expectation.ts';
import { simpleError } from '../../issues.ts';

export function calledSchedule(node: ast.Call, { catalog }: Context): SpottedIssue | undefined {
  const name = ast.isCall(node.callee) ? calleeName(node.callee) : undefined;
  if (name === undefined || !kindNamed(node, name, 'schedule', catalog)) return undefined;
  const hint = 'draw the metric `learningRate`, which is `lr` times the factor of the schedule';
  return { ...simpleError('type/mismatch', 'a schedule can only be called in a body', hint), spot: { node } };
}
