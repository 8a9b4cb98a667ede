/**
 * The text of the doc comment above a declaration. A comment at the beginning of a file with a blank line after it is
 * about the file.
 */

import type { AstNode } from 'langium';
import { CstUtils } from 'langium';
import { tupleLineOf } from '../../syntax/unpacking.ts';

export function docOf(node: AstNode): string {
  const found = CstUtils.findCommentNode((tupleLineOf(node) ?? node).$cstNode, ['ML_COMMENT']);
  const comment = found?.text ?? '';
  if (!found || !comment.startsWith('/**')) return '';
  const text = found.root.fullText;
  const isFirst = text.slice(0, found.offset).trim() === '';
  if (isFirst && /^[ \t]*\r?\n[ \t]*\r?\n/.test(text.slice(found.end))) return '';
  return comment
    .slice(3, -2)
    .split('\n')
    .map((line) => line.replace(/^\s*\*? ?/, '').trimEnd())
    .join('\n')
    .trim();
}
