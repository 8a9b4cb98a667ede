/**
 * Parses only the blocks around a change and joins them to the existing tree, so that the time depends on the changed
 * declaration and not on the length of the file.
 *
 * The result equals that of a full parse, because no token crosses the border of a block and the parser starts each
 * declaration in the same state, unless an earlier one has an error. Therefore the parsed part starts after a block
 * without error and ends with a block without error; blocks with errors and their neighbours are always parsed again.
 * A valid edit between the braces of a declaration cannot affect its neighbours, so its block is parsed alone.
 * If most of the text has changed, or a comment is not closed, the whole file is parsed.
 */

import { type AstNode, type CompositeCstNode, type CstNode, type ParseResult, RootCstNodeImpl } from 'langium';
import { unpackedBy } from '../syntax/unpacking.ts';
import { leavesOf } from '../syntax/walk-tree.ts';
import { type Block, blockAt, blocksOf, rememberBlocks } from './blocks.ts';
import { type Shift, shiftErrors, shiftNodes } from './shift.ts';
import { countLines, editBetween } from './text-edit.ts';

/** Characters: shorter texts are parsed faster as a whole. */
const SHORT = 2_000;

/**
 * `undefined` if the whole file must be parsed. The old tree must not be used afterwards, because the new one contains
 * its nodes.
 */
export function reparse(
  before: ParseResult,
  text: string,
  parse: (slice: string) => ParseResult,
): ParseResult | undefined {
  const root = before.value.$cstNode?.root;
  const blocks = blocksOf(before);
  if (!root || blocks.length < 2 || text.length < SHORT || isOpen(before)) return undefined;
  const edit = editBetween(root.fullText, text);
  const delta = text.length - root.fullText.length;
  if (edit.oldTo + delta - edit.from > text.length / 2) return undefined;
  const dirty = dirtyBlocks(before, blocks, root.fullText.length);

  const edited = blockAt(blocks, edit.from);
  if (!dirty.has(edited) && isBetweenBraces(blocks[edited], edit.from, edit.oldTo)) {
    const [start, oldEnd = root.fullText.length] = extent(blocks, edited);
    const slice = text.slice(start, oldEnd + delta);
    if (hasOpenComment(slice)) return undefined;
    const part = parse(slice);
    if (isClosedBlock(part))
      return splice(before, text, { first: edited, last: edited, part, start, oldEnd, delta, dirty });
  }

  let first = Math.max(0, edited - 1);
  while (first > 0 && dirty.has(first)) first--;
  let last = blockAt(blocks, edit.oldTo);
  for (let more = 1; ; more *= 4) {
    last = Math.min(blocks.length - 1, last + more);
    while (last < blocks.length - 1 && dirty.has(last)) last++;
    const start = blocks[first].start;
    const oldEnd = last === blocks.length - 1 ? root.fullText.length : blocks[last + 1].start;
    const slice = text.slice(start, oldEnd + delta);
    if (hasOpenComment(slice)) return undefined;
    const part = parse(slice);
    if (last < blocks.length - 1 && !endsWhole(part, slice, blocks[last].start + delta - start)) continue;
    return splice(before, text, { first, last, part, start, oldEnd, delta, dirty });
  }
}

function isBetweenBraces({ pieces }: Block, from: number, to: number): boolean {
  const node = pieces[0]?.$cstNode;
  if (pieces.length !== 1 || !node?.text.endsWith('}')) return false;
  const opening = leavesOf(node).find(({ text }) => text === '{');
  return opening !== undefined && opening.end <= from && to < node.end;
}

/** Whether the text is one block without errors that ends with a brace, so that no later text can continue it. */
function isClosedBlock(part: ParseResult): boolean {
  if (part.parserErrors.length + part.lexerErrors.length > 0) return false;
  const blocks = blocksOf(part);
  return blocks.length === 1 && blocks[0].pieces.at(-1)?.$cstNode?.text.endsWith('}') === true;
}

const isOpen = (parsed: ParseResult): boolean => hasOpenComment(parsed.value.$cstNode?.root.fullText ?? '');

function hasOpenComment(text: string): boolean {
  return text.replace(/\/\*[\s\S]*?\*\/|\/\/[^\n\r]*|"[^"\\\n\r]*(?:\\.[^"\\\n\r]*)*"/g, ' ').includes('/*');
}

/** Blocks with an error and their neighbours, because an error can be caused by the previous block. */
export function dirtyBlocks(
  { parserErrors, lexerErrors }: ParseResult,
  blocks: readonly Block[],
  end: number,
): Set<number> {
  const offsets = [
    ...parserErrors.map(({ token }) => (token.startOffset >= 0 ? token.startOffset : end)),
    ...lexerErrors.map(({ offset }) => offset),
  ];
  const wrong = offsets.map((offset) => blockAt(blocks, offset));
  return new Set(wrong.flatMap((index) => [index - 1, index, index + 1]));
}

/** Whether the last block starts at its old place and has no error. */
function endsWhole(part: ParseResult, slice: string, start: number): boolean {
  const blocks = blocksOf(part);
  const last = blocks.length - 1;
  if (last < 1 || blocks[last].start !== start) return false;
  const offsets = [
    ...part.parserErrors.map(({ token }) => token.startOffset),
    ...part.lexerErrors.map((e) => e.offset),
  ];
  return offsets.every((offset) => offset >= 0 && blockAt(blocks, offset) < last && offset < slice.length);
}

interface Splice {
  /** Index of the first block that was parsed again. */
  readonly first: number;
  readonly last: number;
  readonly part: ParseResult;
  /** Offset of the part, and its end in the old text. */
  readonly start: number;
  readonly oldEnd: number;
  readonly delta: number;
  readonly dirty: ReadonlySet<number>;
}

function splice(before: ParseResult, text: string, at: Splice): ParseResult {
  const { first, last, part, start, oldEnd, delta } = at;
  const old = blocksOf(before);
  const oldText = before.value.$cstNode?.root.fullText ?? '';
  const lines = countLines(text.slice(start, oldEnd + delta)) - countLines(oldText.slice(start, oldEnd));
  const moved: Shift = { offset: delta, lines };
  const placed: Shift = { offset: start, lines: old[first].startLine };

  const fresh = blocksOf(part);
  for (const { nodes } of fresh) shiftNodes(nodes, placed);
  const read = fresh.map((block) => movedBlock(block, placed));
  const after = old.slice(last + 1);
  for (const { nodes } of after) shiftNodes(nodes, moved);
  const shifted = after.map((block) => movedBlock(block, moved));

  // Unchanged blocks at both ends keep their nodes, so that references to them stay valid.
  const kept = { before: 0, after: 0 };
  const wrong = dirtyBlocks(part, fresh, text.length);
  const most = Math.min(read.length, last - first + 1);
  const isSame = (o: number, r: number): boolean =>
    !at.dirty.has(o) &&
    !wrong.has(r) &&
    oldText.slice(...extent(old, o)) === text.slice(...extent(read, r, oldEnd + delta));
  while (kept.before < most && isSame(first + kept.before, kept.before)) kept.before++;
  while (kept.after < most - kept.before && isSame(last - kept.after, read.length - 1 - kept.after)) kept.after++;
  const stayed = old.slice(last + 1 - kept.after, last + 1);
  for (const { nodes } of stayed) shiftNodes(nodes, moved);

  const blocks = [
    ...old.slice(0, first + kept.before),
    ...read.slice(kept.before, read.length - kept.after),
    ...stayed.map((block) => movedBlock(block, moved)),
    ...shifted,
  ];
  const result: ParseResult = {
    ...part,
    value: joined(before.value, text, blocks),
    ...joinedErrors(before, part, { blocks: old, first, last, placed, moved, end: oldText.length }),
  };
  rememberBlocks(result, blocks);
  return result;
}

const movedBlock = (block: Block, { offset, lines }: Shift): Block => ({
  ...block,
  start: block.start + offset,
  startLine: block.startLine + lines,
});

/** `end` is the end of the last block. */
function extent(blocks: readonly Block[], index: number, end?: number): [number, number | undefined] {
  return [blocks[index].start, index + 1 < blocks.length ? blocks[index + 1].start : end];
}

/** A new root for the parts, so that each version of the text has its own tree. */
function joined(before: AstNode, text: string, blocks: readonly Block[]): AstNode {
  const root = new RootCstNodeImpl(text);
  root.content = blocks.flatMap(({ nodes }) => nodes);
  for (const node of root.content) (node as { container?: CompositeCstNode }).container = root;
  const lists: Record<string, AstNode[]> = {};
  for (const [name, value] of Object.entries(before)) {
    if (!name.startsWith('$') && Array.isArray(value)) lists[name] = [];
  }
  const model = { ...before, ...lists, $cstNode: root as CstNode } as AstNode;
  for (const piece of blocks.flatMap(({ pieces }) => pieces).flatMap((one) => [one, ...unpackedBy(one)])) {
    const list = lists[piece.$containerProperty ?? ''];
    Object.assign(piece, { $container: model, $containerIndex: list.length });
    list.push(piece);
  }
  root.astNode = model;
  return model;
}

interface ErrorPlaces {
  readonly blocks: readonly Block[];
  readonly first: number;
  readonly last: number;
  readonly placed: Shift;
  readonly moved: Shift;
  readonly end: number;
}

/** Joins the errors of the parts, in the order of the text. */
function joinedErrors(
  before: ParseResult,
  part: ParseResult,
  { blocks, first, last, placed, moved, end }: ErrorPlaces,
) {
  const indexOf = (offset: number): number => blockAt(blocks, offset >= 0 ? offset : end);
  const split = (keep: (index: number) => boolean) => ({
    parserErrors: before.parserErrors.filter(({ token }) => keep(indexOf(token.startOffset))),
    lexerErrors: before.lexerErrors.filter(({ offset }) => keep(indexOf(offset))),
  });
  const earlier = split((index) => index < first);
  const later = split((index) => index > last);
  shiftErrors(part, placed);
  shiftErrors(later, moved);
  return {
    parserErrors: [...earlier.parserErrors, ...part.parserErrors, ...later.parserErrors],
    lexerErrors: [...earlier.lexerErrors, ...part.lexerErrors, ...later.lexerErrors],
  };
}
