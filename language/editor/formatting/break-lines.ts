/**
 * Chooses where long lines are broken, from the outside in: a block is opened first, then the line is broken at its
 * loosest separator, and then a call or list gets one line per item. Line breaks of the author stay.
 */
import { STATEMENTS } from '../../syntax/first-words.ts';
import { type Gap, INDENT } from './layout.ts';
import type { Piece } from './pieces.ts';

/** Characters of a line. */
const LINE_WIDTH = 120;

/** A piece at its place in a printed line. */
interface Cell {
  readonly index: number;
  readonly piece: Piece;
  readonly before: Piece | undefined;
  /** Its first column, and the one after its last. */
  readonly start: number;
  readonly end: number;
  /** The brackets around it, and how many of them were opened on its line. */
  readonly depth: number;
  readonly depthInLine: number;
  /** Whether it is between the braces of a block on one line. */
  readonly isInBlock: boolean;
}

type Line = readonly Cell[];

/**
 * The indices of the pieces that should begin a line, for one level of each long line. A break after a brace opens its
 * block. `broken` has the results of earlier calls.
 */
export function furtherBreaks(pieces: readonly Piece[], gaps: readonly Gap[], broken: ReadonlySet<number>): number[] {
  const isLong = (line: Line): boolean => line.some(({ piece, end }) => end > LINE_WIDTH && !piece.comment);
  // Other lines of the author stay, so that formatted files remain formatted.
  const mayBreak = (line: Line): boolean => broken.has(line[0].index) || line.slice(1).some(isBreakPoint);
  return linesOf(pieces, gaps)
    .filter((line) => isLong(line) && mayBreak(line))
    .flatMap((line) => breaksOf(line, pieces))
    .filter((index) => gaps[index].breaks === 0 && !pieces[index].keepsLineBreak && !broken.has(index));
}

function linesOf(pieces: readonly Piece[], gaps: readonly Gap[]): Line[] {
  const lines: Cell[][] = [];
  let end = 0;
  let depth = 0;
  let depthInLine = 0;
  let nBlocks = 0;
  for (const [index, piece] of pieces.entries()) {
    // After a comment of several lines, only its last line counts. Formatting can change its margin and line ends.
    const parts = piece.comment ? piece.text.split(/[\r\n]\s*/) : [piece.text];
    if (index === 0 || gaps[index].breaks > 0 || parts.length > 1) {
      lines.push([]);
      end = 0;
      depthInLine = 0;
    }
    const start = parts.length > 1 ? 0 : end + gaps[index].spaces;
    end = start + [...parts[parts.length - 1]].length;
    const before = pieces[index - 1];
    lines[lines.length - 1].push({ index, piece, before, start, end, depth, depthInLine, isInBlock: nBlocks > 0 });
    depth += depthChange(piece);
    depthInLine = Math.max(0, depthInLine + depthChange(piece));
    nBlocks += Number(piece.opens === 'inline') - Number(piece.closes === 'inline');
  }
  return lines;
}

const depthChange = ({ opens, closes }: Piece): number => Number(opens === 'bracket') - Number(closes === 'bracket');

/** Names that look like the beginning of a statement if they begin a line. */
const BEGINNINGS: ReadonlySet<string> = new Set([...STATEMENTS, 'grid', 'while', 'run', 'break', 'return']);

const followsComma = (before: Piece | undefined): boolean => before?.text === ',' && !before.tightAfter;

/** Whether a piece begins a clause or an item, or is `and` or `or`. */
function isBreakPoint({ piece, before, isInBlock }: Cell): boolean {
  if (isInBlock || piece.comment || before?.comment || piece.closes || BEGINNINGS.has(piece.text)) return false;
  return piece.separates === 'clause' || piece.text === 'and' || piece.text === 'or' || followsComma(before);
}

function breaksOf(line: Line, pieces: readonly Piece[]): readonly number[] {
  const blocks = line.filter(({ piece, isInBlock }) => piece.opens === 'inline' && !isInBlock);
  if (blocks.length > 0) return blocks.map(({ index }) => index + 1);
  const separators = loosestSeparators(line);
  const [first] = separators;
  const bracket = bracketToOpen(line);
  // After a first operand that is too long, an operator stays beside the closing bracket.
  const isTooLate = first && !isBreakPoint(first) && first.start > LINE_WIDTH + 1;
  if (bracket && (!first || isTooLate)) return breaksInBracket(bracket.index, pieces);
  return first?.piece.separates === 'branch' ? separators.map(({ index }) => index) : fill(line, separators);
}

const LOOSEST_FIRST = ['clause', 'loop', 'item', 'branch', 'or', 'and', 'comparison', 'sum'] as const;

/** Those of one kind, outside of the brackets that the line opens. */
function loosestSeparators(line: Line): readonly Cell[] {
  const ranked = line.slice(1).flatMap((cell) => {
    const kind = cell.piece.separates ?? (isBreakPoint(cell) ? 'item' : undefined);
    if (!kind || cell.depthInLine > 0 || cell.before?.comment || cell.before?.tightAfter) return [];
    return [{ cell, rank: cell.depth * LOOSEST_FIRST.length + LOOSEST_FIRST.indexOf(kind) }];
  });
  const loosest = ranked.reduce((least, { rank }) => Math.min(least, rank), Number.POSITIVE_INFINITY);
  return ranked.filter(({ rank }) => rank === loosest).map(({ cell }) => cell);
}

/** Breaks before as few separators as possible. */
function fill(line: Line, separators: readonly Cell[]): number[] {
  const [head] = line;
  const indent = head.start + (head.piece.startsLine ? INDENT : 0);
  const lineEnd = line.findLast(({ piece }) => !piece.comment)?.end ?? 0;
  const breaks: number[] = [];
  let shift = 0;
  for (const [i, { index, start }] of separators.entries()) {
    const end = i + 1 < separators.length ? separators[i + 1].start - 1 : lineEnd;
    if (end - shift <= LINE_WIDTH) continue;
    breaks.push(index);
    shift = start - indent;
  }
  return breaks;
}

/** Of the outermost brackets with a break point inside, the last one that opens within the width. */
function bracketToOpen(line: Line): Cell | undefined {
  let open: Cell | undefined;
  let chosen: Cell | undefined;
  for (const cell of line) {
    if (cell.depthInLine === 0) open = cell;
    else if (open && (isBreakPoint(cell) || cell.piece.separates === 'loop') && (!chosen || open.end <= LINE_WIDTH))
      chosen = open;
  }
  return chosen;
}

/** Each item, or each part of a comprehension, gets a line. Lists of numbers are filled later. */
function breaksInBracket(open: number, pieces: readonly Piece[]): number[] {
  /** The pieces directly in the bracket, without the content and the ends of inner ones. */
  const direct: number[] = [];
  let close = open + 1;
  for (let depth = 0; depth > 0 || !pieces[close].closes; close++) {
    if (depth === 0) direct.push(close);
    depth += depthChange(pieces[close]);
  }
  const isOnlyList = pieces[open].text === '(' && direct.length === 1 && pieces[open + 1].text === '[';
  if (isOnlyList) return breaksInBracket(open + 1, pieces);
  const isNumbers = pieces[open].text === '[' && direct.every((index) => /^[-,\d]/.test(pieces[index].text));
  const loops = direct.filter((index) => pieces[index].separates === 'loop');
  const items = direct.filter((index) => followsComma(pieces[index - 1]) && pieces[index].comment !== 'line');
  if (loops.length > 0 || isNumbers) return [open + 1, ...loops, close];
  return [open + 1, ...items, close];
}
