/** The tokens and comments of a document, each with what decides the white space around it. */

import type { AstNode, CstNode, LeafCstNode } from 'langium';
import { spellQuantity } from '../../../runtime/base/units/quantity.ts';
import type { Span } from '../../semantics/span.ts';
import { tupleLineOf } from '../../syntax/unpacking.ts';
import { childrenOf, leavesOf } from '../../syntax/walk-tree.ts';
import { tokensKeptTogether } from './kept-together.ts';
import {
  canBeOneLine,
  isBlock,
  isContinuing,
  isHeadSign,
  isLineProperty,
  isSetName,
  isTightAfter,
  isTightBefore,
} from './spacing.ts';

export interface Piece {
  /** The printed text; quantities get a blank before their unit. */
  readonly text: string;
  /** Offsets in the source. */
  readonly start: number;
  readonly end: number;
  /** `line` is a comment up to the end of the line. */
  readonly comment?: 'line' | 'block';
  /** `inline` is a block written on one line. */
  readonly opens?: 'block' | 'inline' | 'bracket';
  readonly closes?: 'block' | 'inline' | 'bracket';
  readonly tightBefore: boolean;
  readonly tightAfter: boolean;
  /** Whether the piece is the first or last of a declaration or statement. */
  readonly startsLine: boolean;
  readonly endsLine: boolean;
  /** The `=` after the first name of a line. */
  readonly isHeadSign: boolean;
  /** The name at the beginning of an assignment, in contrast to a keyword. */
  readonly isSetName: boolean;
  /** `else`, which follows the closing brace on the same line. */
  readonly continues: boolean;
  /** What the piece separates, if a long line can be broken before it. `loop` is `for` or `if` of a comprehension. */
  readonly separates?: 'clause' | 'loop' | 'branch' | 'or' | 'and' | 'comparison' | 'sum';
  /** Whether no line break may be added or removed before it. */
  readonly keepsLineBreak?: boolean;
}

/** The pieces of the declarations and comments that lie in `part`. Blocks at the offsets `opened` get several lines. */
export function piecesOf(
  root: AstNode,
  part: Span = { start: 0, end: Number.POSITIVE_INFINITY },
  opened: ReadonlySet<number | undefined> = new Set(),
): Piece[] {
  const isInPart = (node: CstNode | undefined): boolean =>
    node !== undefined && node.end > part.start && node.offset < part.end;
  const lines: Lines = { starts: new Set(), ends: new Set(), inline: new Set(), keptTogether: new Set() };
  const visit = (node: AstNode, isInLine: boolean): void => {
    if (tupleLineOf(node)) return;
    const { $containerProperty, $cstNode } = node;
    if ($cstNode && !isInLine && isLineProperty($containerProperty)) {
      lines.starts.add($cstNode.offset);
      lines.ends.add($cstNode.end);
    }
    const staysInLine = isInLine || (isOnOneLine(node) && !opened.has($cstNode?.offset));
    if (staysInLine) lines.inline.add(node);
    for (const leaf of tokensKeptTogether(node)) lines.keptTogether.add(leaf.offset);
    for (const inner of childrenOf(node)) visit(inner, staysInLine);
  };
  for (const node of childrenOf(root)) if (isInPart(node.$cstNode)) visit(node, false);
  const tops = root.$cstNode?.root.content.filter(isInPart) ?? [];
  return tops.flatMap(leavesOf).map((leaf) => (leaf.hidden ? commentPiece(leaf) : wordPiece(leaf, lines)));
}

interface Lines {
  /** Offsets at which declarations and statements begin or end. */
  readonly starts: Set<number>;
  readonly ends: Set<number>;
  /** Blocks on one line, and all nodes inside of them. */
  readonly inline: Set<AstNode>;
  /** Offsets of the tokens that get no blank inside or between them. */
  readonly keptTogether: Set<number>;
}

/** Whether a block has content and no line break. */
function isOnOneLine({ $type, $cstNode }: AstNode): boolean {
  if (!canBeOneLine($type) || !$cstNode) return false;
  const { text } = $cstNode;
  return !/[\r\n]/.test(text) && text.slice(1, -1).trim() !== '';
}

function commentPiece({ text, offset, end }: LeafCstNode): Piece {
  const isLine = text.startsWith('//');
  return {
    text: isLine ? text.trimEnd() : text,
    start: offset,
    end,
    comment: isLine ? 'line' : 'block',
    tightBefore: false,
    tightAfter: false,
    startsLine: false,
    endsLine: false,
    isHeadSign: false,
    isSetName: false,
    continues: false,
  };
}

const WITH_CLAUSES: readonly string[] = [
  'AllReduce',
  'Train',
  'Pretrain',
  'Calibrate',
  'Expect',
  'Goal',
  'RunCollective',
];
const CLAUSES: readonly string[] = ['with', 'across', 'on', 'using', 'for', 'until', 'every', 'within', 'where', 'to'];

const OPENING: readonly string[] = ['(', '['];
const CLOSING: readonly string[] = [')', ']'];

function wordPiece(leaf: LeafCstNode, { starts, ends, inline, keptTogether }: Lines): Piece {
  const { text, offset, end, astNode, tokenType } = leaf;
  const type = astNode.$type;
  const isQuantity = tokenType.name === 'QUANTITY';
  const block = inline.has(astNode) ? 'inline' : 'block';
  return {
    text: isQuantity && !keptTogether.has(offset) ? spellQuantity(text) : text,
    start: offset,
    end,
    opens: bracketOf(text, type, block, '{', OPENING),
    closes: bracketOf(text, type, block, '}', CLOSING),
    tightBefore: isTightBefore(text, type),
    tightAfter: isTightAfter(text, type) || (keptTogether.has(offset) && keptTogether.has(end)),
    startsLine: starts.has(offset),
    endsLine: ends.has(end),
    isHeadSign: !inline.has(astNode) && isHeadSign(text, astNode.$containerProperty),
    isSetName: starts.has(offset) && isSetName(type),
    continues: isContinuing(text, type),
    separates: separatedBy(text, type),
  };
}

function separatedBy(text: string, type: string): Piece['separates'] {
  if (WITH_CLAUSES.includes(type) && CLAUSES.includes(text)) return 'clause';
  if (type === 'List' && (text === 'for' || text === 'if')) return 'loop';
  if (type === 'Conditional' && text === 'else') return 'branch';
  if (text === 'or' || text === 'and') return text;
  if (type === 'Comparison') return 'comparison';
  return type === 'Arithmetic' && (text === '+' || text === '-') ? 'sum' : undefined;
}

function bracketOf(
  text: string,
  type: string,
  block: 'block' | 'inline',
  brace: string,
  others: readonly string[],
): Piece['opens'] {
  if (text === brace) return isBlock(type) ? block : 'bracket';
  return others.includes(text) ? 'bracket' : undefined;
}
