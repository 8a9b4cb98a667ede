/** Marks the text in an argument that names nothing, such as a column that its table lacks. */
import type { AstNode } from 'langium';
import type { Finding } from '../../../../runtime/api/issue.ts';
import * as ast from '../../../generated/ast.ts';
import { nodesIn } from '../../../syntax/walk-tree.ts';
import type { SpottedIssue } from '../../context.ts';
import { replaceBy, replaceLikelyBy } from '../../issues.ts';
import { nearest } from '../../names/nearest.ts';

/** Each fix is tried, which reads the table. */
const MAX_FIXES = 12;

/** `undefined` unless the argument spells the text. */
export function markUnknownText(
  { unknownText, param }: Finding,
  argument: AstNode,
): Pick<SpottedIssue, 'spot' | 'fixes'> | undefined {
  if (!unknownText || !param) return undefined;
  const { text, known } = unknownText;
  const node = nodesIn(argument).find((one) => ast.isText(one) && one.value === text);
  if (!node) return undefined;
  const similar = nearest(text, known);
  // Labels are usually in one of the last columns.
  const names = [...new Set([...similar, ...known.toReversed()])].slice(0, MAX_FIXES);
  const fixes = names.map((name) => (similar.includes(name) ? replaceLikelyBy : replaceBy)(JSON.stringify(name)));
  return { spot: { node }, fixes };
}
