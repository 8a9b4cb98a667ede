/**
 * Chooses where lines that are too long are broken: before a clause of the statement if possible, then before `and` and
 * `or`, then between the arguments of the outermost call or list. Line breaks of the author stay.
 */
import { STATEMENTS } from '../../syntax/first-words.ts';
import type { Gap } from './layout.ts';
import type { Piece } from './pieces.ts';

/** Characters of a line. */
export const LINE_WIDTH = 120;

/** For each line that is too long, the index of the piece that should begin a new one. */
export function furtherBreaks(pieces: readonly Piece[], gaps: readonly Gap[]): readonly number[] {
  const breaks: number[] = [];
  let [column, depth, nInline] = [0, 0, 0];
  let best: { readonly index: number; readonly level: number } | undefined;
  let isBroken = false;
  pieces.forEach((piece, index) => {
    const { breaks: nBreaks, spaces } = gaps[index];
    if (index === 0 || nBreaks > 0) [column, best, isBroken] = [0, undefined, false];
    // A block on one line would no longer be one.
    else if (nInline === 0 && !isBroken) {
      const level = levelOf(pieces[index - 1], piece, depth);
      // Beyond the width, only the first place is of use.
      if (level !== undefined && (!best || (column <= LINE_WIDTH && level <= best.level))) best = { index, level };
    }
    // After a comment of several lines, only its last line counts. Formatting can change its margin and line ends.
    const lines = piece.comment ? piece.text.split(/[\r\n]\s*/) : [piece.text];
    if (lines.length > 1) [column, best, isBroken] = [[...lines[lines.length - 1]].length, undefined, false];
    else column += spaces + [...piece.text].length;
    if (column > LINE_WIDTH && best && !isBroken && !piece.comment) {
      breaks.push(best.index);
      isBroken = true;
    }
    depth += Number(piece.opens === 'bracket') - Number(piece.closes === 'bracket');
    nInline += Number(piece.opens === 'inline') - Number(piece.closes === 'inline');
  });
  return breaks;
}

/** Names that begin a statement if they begin a line. */
const BEGINNINGS: ReadonlySet<string> = new Set([...STATEMENTS, 'grid', 'while', 'run', 'break', 'return']);

/** Lower levels are better places for a break between two pieces; `undefined` is none. */
function levelOf(before: Piece, piece: Piece, depth: number): number | undefined {
  if (piece.comment || before.comment || piece.closes || BEGINNINGS.has(piece.text)) return undefined;
  if (piece.isClause) return 0;
  if (piece.text === 'and' || piece.text === 'or') return 1 + 2 * depth;
  return before.text === ',' ? 2 + 2 * depth : undefined;
}
