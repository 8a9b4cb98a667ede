/** The offset at which a node begins, including comments that end on the line above it. */
import type { AstNode, CstNode } from 'langium';
import { CstUtils } from 'langium';

export function commentedStart(node: AstNode): number {
  const cst = node.$cstNode;
  if (!cst) return 0;
  let first: CstNode = cst;
  for (;;) {
    const before = CstUtils.getPreviousNode(first, true);
    // A comment after other code on its line belongs to that code.
    const isComment = before?.hidden === true && before.text.startsWith('/');
    if (!isComment || before.range.end.line < first.range.start.line - 1 || !isAloneOnLine(before)) return first.offset;
    first = before;
  }
}

function isAloneOnLine(comment: CstNode): boolean {
  const before = CstUtils.getPreviousNode(comment, true);
  return !before || before.range.end.line < comment.range.start.line;
}
