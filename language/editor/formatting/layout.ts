/**
 * Line breaks and indentation. Line breaks inside a statement and single blank lines stay. Declarations, statements and
 * closing braces begin a line, except in blocks of a body that are written on one line.
 */
import type { Piece } from './pieces.ts';

/** White space before a piece; after a line break, `spaces` is the indentation. */
export interface Gap {
  /** 0 within a line, 1 for a new line, 2 for a blank line before it. */
  readonly breaks: 0 | 1 | 2;
  readonly spaces: number;
}

export const INDENT = 2;

/** An open bracket: the indentation of the closing one and of the lines inside. */
interface Level {
  readonly close: number;
  readonly inner: number;
  readonly isBlock: boolean;
}

/** `broken` has the indices of further pieces that begin a line. */
export function layoutOf(pieces: readonly Piece[], text: string, broken: ReadonlySet<number>): Gap[] {
  const levels: Level[] = [];
  const gaps: Gap[] = [];
  // Indentation of the current statement, and of the current line.
  let base = 0;
  let indent = 0;
  let inStatement = false;
  let onlyComments = true;
  pieces.forEach((piece, index) => {
    const before = index > 0 ? pieces[index - 1] : undefined;
    const breaks = broken.has(index) ? 1 : before ? breaksBetween(before, piece, text, onlyComments) : 0;
    const isFirst = before === undefined || breaks > 0;
    if (isFirst) {
      const level = levels.at(-1);
      if (piece.closes) indent = level?.close ?? 0;
      else if (piece.continues) indent = base;
      else if (piece.startsLine || !inStatement) indent = level?.inner ?? 0;
      else indent = level && !level.isBlock ? level.inner : base + INDENT;
    }
    gaps.push(isFirst ? { breaks, spaces: indent } : { breaks: 0, spaces: before && isTight(before, piece) ? 0 : 1 });
    onlyComments = piece.comment !== undefined && (isFirst || onlyComments);
    if (piece.startsLine) [base, inStatement] = [indent, true];
    if (piece.closes) {
      const { close = 0 } = levels.pop() ?? {};
      // Brackets within a statement do not change its indentation.
      if (piece.closes !== 'bracket') base = close;
    }
    if (piece.opens === 'block') {
      levels.push({ close: base, inner: base + INDENT, isBlock: true });
      inStatement = false;
    } else if (piece.opens === 'inline') {
      levels.push({ close: base, inner: base + INDENT, isBlock: true });
    } else if (piece.opens) {
      levels.push({ close: indent, inner: indent + INDENT, isBlock: false });
    }
    if (piece.closes === 'block') inStatement = true;
    if (piece.endsLine) inStatement = false;
  });
  return gaps;
}

function breaksBetween(a: Piece, b: Piece, text: string, onlyComments: boolean): 0 | 1 | 2 {
  const written = nBreaks(text.slice(a.end, b.start));
  const isOnSameLine = b.keepsLineBreak
    ? written === 0
    : !mustBreak(a, b, onlyComments) && (written === 0 || isJoined(a, b));
  if (isOnSameLine) return 0;
  return written > 1 && !a.opens && !b.closes ? 2 : 1;
}

function mustBreak(a: Piece, b: Piece, onlyComments: boolean): boolean {
  if (a.comment === 'line') return true;
  // A comment stays on the line on which it was written.
  if (b.comment) return false;
  if (a.comment && onlyComments) return false;
  if (a.opens === 'block') return b.closes !== 'block';
  if (b.continues) return false;
  return b.startsLine || b.closes === 'block' || a.closes === 'block';
}

/** Whether two tokens are joined even if the author put a line break between them. */
function isJoined(a: Piece, b: Piece): boolean {
  if (a.comment || b.comment) return false;
  if (a.text === ':' || b.isHeadSign || b.opens === 'block' || b.opens === 'inline') return true;
  if (b.continues) return a.closes !== undefined;
  return (b.tightBefore && !b.closes) || (a.tightAfter && !a.opens);
}

function isTight(a: Piece, b: Piece): boolean {
  if (b.comment) return a.opens === 'bracket' && a.tightAfter;
  return a.tightAfter || b.tightBefore || (a.opens === 'block' && b.closes === 'block');
}

const nBreaks = (space: string): number => space.match(/\r\n|\r|\n/g)?.length ?? 0;
