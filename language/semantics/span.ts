/**
 * The text range of a node. The parser gives all nodes of `a + b * c` the same range, so the range of a node with two
 * sides is computed from its operands.
 */
import { type AstNode, GrammarUtils } from 'langium';
import type { Spot } from './context.ts';

/** Offsets in the text of the file. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

export function spanOf(node: AstNode): Span | undefined {
  const { $cstNode: cst, left, right } = node as AstNode & { readonly left?: AstNode; readonly right?: AstNode };
  if (!cst) return undefined;
  const [first, last] = [left && spanOf(left), right && spanOf(right)];
  return first && last ? { start: first.start, end: last.end } : { start: cst.offset, end: cst.end };
}

/** The text that an issue marks. */
export function spanOfSpot({ node, property, index, from = 0, to = node }: Spot): Span {
  const part = property === undefined ? undefined : GrammarUtils.findNodeForProperty(node.$cstNode, property, index);
  if (part) return { start: part.offset, end: part.end };
  return { start: (spanOf(node)?.start ?? 0) + from, end: spanOf(to)?.end ?? 0 };
}
