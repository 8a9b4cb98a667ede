/**
 * Splits a text that may not parse into statements and tokens. Unlike the lexer, it knows the operators and comments of
 * Python, so that fixes can find the whole expression around them.
 */
import { BODY_WORDS } from '../docs/body-words.ts';
import type { Span } from '../semantics/span.ts';
import { depthChange } from './brackets.ts';
import { DECLARATIONS, STATEMENTS } from './first-words.ts';
import { LEXEME } from './lexemes.ts';

export interface LooseToken extends Span {
  readonly text: string;
  /** Whether it can end a value: a name, a literal or a closing bracket. */
  readonly endsValue: boolean;
  /** The number of brackets around it in its statement. A bracket is outside of its own pair. */
  readonly depth: number;
}

/** A logical line, or its part between braces and semicolons. The span includes a trailing comment. */
export interface LooseStatement extends Span {
  readonly tokens: readonly LooseToken[];
  /** The comments that follow a value on its line. */
  readonly comments: readonly LooseToken[];
}

const CLAUSE_WORDS = 'if then else for in by from to via as on using with across until every within where'.split(' ');
const OPERATOR_WORDS = ['and', 'or', 'not', 'xor', 'mod', 'div'];

export const KEYWORDS: ReadonlySet<string> = new Set([
  ...CLAUSE_WORDS,
  ...OPERATOR_WORDS,
  ...DECLARATIONS,
  ...STATEMENTS,
  ...BODY_WORDS.map(({ word }) => word),
  'elif',
]);

const NUMBER = String.raw`\d[\d_]*(?:\.[\d_]+)?(?:[eE][-+]?\d+)?`;
const UNIT = String.raw`[ \t]*(?:%|(?!(?:${[...KEYWORDS].join('|')})\b)[A-Za-zµμ]\w*)`;
const LONG_SIGN = String.raw`<->|->|\.\.<?|\*\*|<<|>>|&&|\|\||[-+*/<>=!]=`;
const TOKEN = new RegExp(String.raw`${LEXEME.source}|#.*|'[^'\r\n]*'|${NUMBER}(?:${UNIT})?|\w+|${LONG_SIGN}|\S`, 'g');
const COMMENT = /^(?:\/[/*]|#)/;
/** A line break before or after such a token does not end a statement. */
const CONTINUATION = /^(?:[-+*/@^%&|<>=!.,([\\]+|and|or|xor|mod|div|then|else)$/;

/** `start` must be between two statements. */
export function looseStatements(text: string, start = 0, end = text.length): LooseStatement[] {
  const statements: LooseStatement[] = [];
  let tokens: LooseToken[] = [];
  let comments: LooseToken[] = [];
  let depth = 0;
  const finish = (): void => {
    const last = Math.max(tokens.at(-1)?.end ?? 0, comments.at(-1)?.end ?? 0);
    if (tokens.length > 0) statements.push({ start: tokens[0].start, end: last, tokens, comments });
    tokens = [];
    comments = [];
    depth = 0;
  };
  for (const { 0: image, index } of text.slice(start, end).matchAll(TOKEN)) {
    const token = { text: image, start: start + index, end: start + index + image.length };
    const previous = tokens.at(-1);
    const beginsLine = previous !== undefined && /[\r\n]/.test(text.slice(previous.end, token.start));
    if (COMMENT.test(image)) {
      if (previous?.endsValue && !beginsLine) comments.push({ ...token, endsValue: false, depth });
      continue;
    }
    if (/^[{};]$/.test(image)) {
      finish();
      continue;
    }
    if (beginsLine && depth === 0 && !CONTINUATION.test(previous.text) && !CONTINUATION.test(image)) finish();
    const depthAfter = Math.max(0, depth + depthChange(image));
    tokens.push({ ...token, endsValue: endsValue(image, tokens.at(-1)), depth: Math.min(depth, depthAfter) });
    depth = depthAfter;
  }
  finish();
  return statements;
}

/** Most keywords are names where a value is expected, as `step` is in `if step > 0`. */
function endsValue(image: string, previous: LooseToken | undefined): boolean {
  if (!/^[A-Za-z_]/.test(image)) return /^[\d"')\]]/.test(image);
  if (!previous) return !KEYWORDS.has(image);
  return !previous.endsValue && !/^(?:if|not|in)$/.test(image);
}

/** Whether the rest of a line after `//` or `%` reads as code that begins with an operand, and not as prose. */
export function beginsWithOperand(rest: string): boolean {
  const tokens = looseStatements(rest)[0]?.tokens ?? [];
  const isProse = tokens.some(({ text, endsValue }) => /^\w/.test(text) && !endsValue && !isCodeWord(text));
  return /^\s*(?:-\s*)?[\w(]/.test(rest) && !isProse;
}

const isCodeWord = (word: string): boolean => KEYWORDS.has(word) || /^(?:steps|epochs|rounds|tokens|runs)$/.test(word);
