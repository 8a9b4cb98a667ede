/**
 * Comments that suppress a warning: `// allow unit/bits-or-bytes: six ports of 100 Gbps`. After code they apply to their
 * line, otherwise to the next line of code. They are found without the parser, so that they work in files with syntax
 * errors.
 */
import { LEXEME } from '../syntax/lexemes.ts';

/** One code that a comment names. */
export interface Allowed {
  readonly code: string;
  /** Offsets of the code in the text. */
  readonly start: number;
  readonly end: number;
  /** The line to which it applies; `undefined` if no code follows. */
  readonly line: number | undefined;
}

/** Codes separated by commas; a reason may follow. Other comments that start with `allow` are prose. */
const DIRECTIVE = /^\/\/\s*allow\s+([a-z][\w-]*\/[\w-]+(?:\s*,\s*[a-z][\w-]*\/[\w-]+)*)(?![\w/-])/;

export function allowancesIn(source: string): readonly Allowed[] {
  // Most files have no such comment; this check is much faster than the search.
  if (!/\/\/\s*allow\s/.test(source)) return [];
  const text = source.replace(/\r(?!\n)/g, '\n');
  const lines = codeLines(text);
  const lineAt = lineCounter(text);
  const found: Allowed[] = [];
  for (const { 0: comment, index } of text.matchAll(LEXEME)) {
    const list = DIRECTIVE.exec(comment)?.[1];
    if (list === undefined) continue;
    const line = lineAt(index);
    const counted = lines.has(line) ? line : nextOf(lines, line);
    const first = index + comment.indexOf(list);
    for (const { 0: code, index: offset } of list.matchAll(/[\w/-]+/g)) {
      found.push({ code, start: first + offset, end: first + offset + code.length, line: counted });
    }
  }
  return found;
}

/** Lines with code. */
function codeLines(text: string): ReadonlySet<number> {
  const blank = (match: string) => (match[0] === '"' ? match : match.replace(/[^\n]/g, ' '));
  const lines = text.replace(LEXEME, blank).split('\n');
  return new Set(lines.flatMap((line, number) => (line.trim() === '' ? [] : [number])));
}

function nextOf(lines: ReadonlySet<number>, line: number): number | undefined {
  for (const other of lines) if (other > line) return other;
  return undefined;
}

/** Offsets must be ascending. */
function lineCounter(text: string): (offset: number) => number {
  let line = 0;
  let at = 0;
  return (offset) => {
    for (; at < offset; at++) if (text[at] === '\n') line++;
    return line;
  };
}
