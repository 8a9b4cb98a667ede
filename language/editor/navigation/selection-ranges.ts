/**
 * Selection ranges from the word at the cursor outwards: expression, argument, content of brackets, line, block,
 * declaration with its comment, file. Derived from the nesting of the tree, without knowledge of node types.
 */
import { type AstNode, type CstNode, CstUtils, isCompositeCstNode, type LangiumDocument } from 'langium';
import type { Position, SelectionRange } from 'vscode-languageserver';
import { type Span, spanOf } from '../../semantics/span.ts';
import { commentedStart } from '../../syntax/commented-start.ts';

export function selectionRanges(document: LangiumDocument, positions: readonly Position[]): SelectionRange[] {
  return positions.map((position) => selectionRange(document, position));
}

function selectionRange({ parseResult, textDocument }: LangiumDocument, position: Position): SelectionRange {
  const text = textDocument.getText();
  const whole: Span = { start: 0, end: text.length };
  const spans = [whole, ...spansAround(parseResult.value, textDocument.offsetAt(position))].sort(
    (a, b) => b.end - b.start - (a.end - a.start) || a.start - b.start,
  );
  let range: SelectionRange | undefined;
  let last: Span | undefined;
  for (const span of spans) {
    const isNew = !last || ((span.start !== last.start || span.end !== last.end) && isWithin(span, last));
    if (!isNew) continue;
    last = span;
    range = {
      range: { start: textDocument.positionAt(span.start), end: textDocument.positionAt(span.end) },
      parent: range,
    };
  }
  return range as SelectionRange;
}

const isWithin = (inner: Span, outer: Span): boolean => inner.start >= outer.start && inner.end <= outer.end;

function spansAround(root: AstNode, offset: number): Span[] {
  const tree = root.$cstNode;
  const leaf = tree && (leafAt(tree, offset) ?? leafAt(tree, offset - 1));
  const spans: Span[] = [];
  for (let node: CstNode | undefined = leaf; node; node = node.container) {
    spans.push({ start: node.offset, end: node.end });
    if (isCompositeCstNode(node)) spans.push(...insideBrackets(node.content, offset));
  }
  for (let node: AstNode | undefined = leaf?.astNode; node?.$container; node = node.$container) {
    const span = spanOf(node);
    if (!span) continue;
    spans.push(span, { start: commentedStart(node), end: span.end });
  }
  return spans;
}

const leafAt = (tree: CstNode, offset: number): CstNode | undefined => CstUtils.findLeafNodeAtOffset(tree, offset);

const CLOSING: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

/** The content of the brackets around the offset, without and with the brackets. */
function insideBrackets(content: readonly CstNode[], offset: number): Span[] {
  const spans: Span[] = [];
  /** The last open bracket, by the sign that closes it. */
  const opened = new Map<string, number>();
  for (const [index, node] of content.entries()) {
    if (node.length !== 1 || node.hidden) continue;
    const { text } = node;
    if (CLOSING[text] !== undefined) opened.set(CLOSING[text], index);
    const open = opened.get(text);
    if (open === undefined) continue;
    opened.delete(text);
    if (offset < content[open].end || offset > node.offset) continue;
    const between = content.slice(open + 1, index).filter(({ length }) => length > 0);
    const [first, last] = [between[0], between.at(-1)];
    if (first && last) spans.push({ start: first.offset, end: last.end });
    spans.push({ start: content[open].offset, end: node.end });
  }
  return spans;
}
