/**
 * Puts the old nodes of unchanged declarations into a tree that was just parsed. Links, checks and plans are cached by
 * node, also in files that import it, so an edit of a comment or of another declaration leaves them valid.
 */

import type { AstNode, CstNode, ParseResult } from 'langium';
import { isImport } from '../generated/ast.ts';
import { docOf } from '../semantics/names/doc-comment.ts';
import { isTupleLine } from '../syntax/unpacking.ts';
import { blocksOf, rememberBlocks, topOf } from './blocks.ts';
import { dirtyBlocks } from './reparse.ts';
import { shiftNodes } from './shift.ts';

/** Changes `now`. The tree of `before` must not be used afterwards. */
export function keepUnchanged(before: ParseResult, now: ParseResult): void {
  const [oldRoot, root] = [before.value.$cstNode?.root, now.value.$cstNode?.root];
  if (!oldRoot || !root) return;
  const pieces = (parsed: ParseResult): Set<AstNode> => new Set(blocksOf(parsed).flatMap((block) => block.pieces));
  const [inOld, inNew] = [pieces(before), pieces(now)];
  const dropped = new Map(soundDeclarations(before, inNew).map((piece) => [contentOf(piece), piece]));
  const replaced = new Map<AstNode | CstNode, AstNode | CstNode>();
  for (const piece of dropped.size > 0 ? soundDeclarations(now, inOld) : []) {
    const content = contentOf(piece);
    const old = dropped.get(content);
    const [from, to] = [old && topOf(old, oldRoot), topOf(piece, root)];
    if (!old || !from || !to) continue;
    dropped.delete(content);
    shiftNodes([from], { offset: to.offset - from.offset, lines: to.range.start.line - from.range.start.line });
    const { $container, $containerProperty = '', $containerIndex = 0 } = piece;
    Object.assign(from, { container: root });
    Object.assign(old, { $container, $containerIndex });
    (now.value as unknown as Record<string, AstNode[]>)[$containerProperty][$containerIndex] = old;
    replaced.set(to, from).set(piece, old);
  }
  if (replaced.size === 0) return;
  const current = <T extends AstNode | CstNode>(node: T): T => (replaced.get(node) as T | undefined) ?? node;
  const blocks = blocksOf(now).map((one) => ({
    ...one,
    pieces: one.pieces.map(current),
    nodes: one.nodes.map(current),
  }));
  Object.assign(root, { content: root.content.map(current) });
  rememberBlocks(now, blocks);
}

/** The declarations that no syntax error is near, except those in `shared` and those with several nodes. */
function soundDeclarations(parsed: ParseResult, shared: ReadonlySet<AstNode>): AstNode[] {
  const blocks = blocksOf(parsed);
  const dirty = dirtyBlocks(parsed, blocks, parsed.value.$cstNode?.root.fullText.length ?? 0);
  return blocks
    .flatMap(({ pieces }, index) => (dirty.has(index) ? [] : pieces))
    .filter((piece) => !shared.has(piece) && !isImport(piece) && !isTupleLine(piece));
}

/** Nodes can be moved to another line, but not to another column. */
const contentOf = (piece: AstNode): string =>
  JSON.stringify([piece.$cstNode?.range.start.character, docOf(piece), piece.$cstNode?.text]);
