/** Mistakes that the checker recognizes by their missing blanks. Formatting them would hide their messages. */
import type { AstNode, CstNode } from 'langium';
import * as ast from '../../generated/ast.ts';
import { type Span, spanOfSpot } from '../../semantics/span.ts';
import { splitNumbersIn } from '../../semantics/values/mistakes/split-number.ts';
import { leavesOf } from '../../syntax/walk-tree.ts';

/** Properties that take a kind, so that a minus cannot be a subtraction. */
const KIND_PROPERTIES: readonly string[] = ['workload', 'topology', 'algorithm', 'problem', 'optimizer'];
const DASHED_NAME = /^[a-z][\w/]*(?:-[\w./]+)+/i;
const FLAG = /^--[a-z]\w+(?:-\w+)+/;

/** The tokens of `1,000` in a list, of `llama-3-8b`, and of `--sequence-parallel`. */
export function tokensKeptTogether(node: AstNode): readonly CstNode[] {
  const spans = mistakesIn(node);
  if (spans.length === 0 || !node.$cstNode) return [];
  return leavesOf(node.$cstNode).filter(({ offset }) =>
    spans.some(({ start, end }) => start <= offset && offset < end),
  );
}

function mistakesIn(node: AstNode): readonly Span[] {
  if (ast.isList(node))
    return splitNumbersIn(node).map(({ parts }) => spanOfSpot({ node: parts[0], to: parts.at(-1) }));
  if (!ast.isArithmetic(node) || !node.$cstNode) return [];
  const isKind = KIND_PROPERTIES.includes(node.$containerProperty ?? '') || ast.isKindDeclaration(node.$container);
  if (!isKind && !ast.isArgument(node.$container)) return [];
  const { text, offset } = node.$cstNode;
  const written = (isKind ? DASHED_NAME : FLAG).exec(text)?.[0];
  return written ? [{ start: offset, end: offset + written.length }] : [];
}
