/** The error for a target or another expression of each step that reads finished runs. */
import type { AstNode } from 'langium';
import { type SpottedIssue, sourceText } from '../../context.ts';
import { code, simpleError } from '../../issues.ts';

/** `isColumn`: the results already show the value of `node`. */
export function unknownDuringRun(node: AstNode, isColumn = false): SpottedIssue {
  const text = sourceText(node);
  const message = `${code(text)} is only known after the runs, but this expression is evaluated at each of their steps`;
  const column = isColumn ? `the column ${code(text)} alone` : `the column ${code(`let baseline = ${text}`)}`;
  const hint = `run once with ${column}, and then write its value here as a number, in place of ${code(text)}`;
  return { ...simpleError('name/not-yet', message, hint), spot: { node } };
}
