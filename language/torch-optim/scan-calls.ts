/** Finds calls and their arguments without the parser, so that they may be written in Python's syntax. */

export interface ScannedArgument {
  readonly name?: string;
  /** The value as written, on one line and without comments. */
  readonly value: string;
  /** The items, if the value is a tuple or a list. */
  readonly items?: readonly string[];
  /** The comments beside or above it, without `#` and `//`. */
  readonly comments: readonly string[];
}

export interface ScannedCall {
  /** With its module: `torch.optim.SGD`. */
  readonly callee: string;
  readonly start: number;
  readonly end: number;
  /** The end of the last argument, before a trailing comma or comment. */
  readonly endOfArguments: number;
  readonly args: readonly ScannedArgument[];
}

interface Token {
  readonly text: string;
  readonly start: number;
  readonly isComment: boolean;
  /** The white space before it. */
  readonly space: string;
}

const COMMENT = /#.*|\/\*[\s\S]*?(?:\*\/|$)|\/\/.*/;
/** `//` between two operands, unless it follows a decimal number or precedes prose. */
const FLOOR_DIVISION =
  /\/\/(?<=[\w)\]][ \t]*\/\/)(?<!(?:\.|e-)\d+[ \t]*\/\/)(?=[ \t]*[\w.]+[ \t]*[,()*+\r\n]|[ \t]*\()/;
const STRING = /"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"|'[^'\r\n]*'/;
const WORD_OR_SIGN = /\w+(?:\.\w+)*|[=!<>]=|\S/;
const TOKEN = new RegExp(`${FLOOR_DIVISION.source}|(${COMMENT.source})|${STRING.source}|${WORD_OR_SIGN.source}`, 'g');

const CLOSING_BRACKETS: ReadonlyMap<string, string> = new Map([
  ['(', ')'],
  ['[', ']'],
  ['{', '}'],
]);
const opens = ({ text }: Token): boolean => CLOSING_BRACKETS.has(text);
const closes = ({ text }: Token): boolean => text === ')' || text === ']' || text === '}';

/** Longer calls are skipped, so that deep nesting takes linear time. */
const MAX_TOKENS = 1_000;

/** The calls whose brackets are balanced, in the order of their starts. */
export function scanCalls(text: string): ScannedCall[] {
  const tokens = tokenize(text);
  const calls: ScannedCall[] = [];
  const open: number[] = [];
  for (const [index, token] of tokens.entries()) {
    if (opens(token)) open.push(index);
    const first = closes(token) ? open.pop() : undefined;
    if (first === undefined) continue;
    const callee = tokens[first - 1];
    if (CLOSING_BRACKETS.get(tokens[first].text) !== token.text) open.length = 0;
    else if (token.text === ')' && /^[a-z_]/i.test(callee?.text ?? '') && index - first <= MAX_TOKENS) {
      const args = splitAtCommas(tokens.slice(first + 1, index)).map(argumentOf);
      const last = tokens.slice(first, index).findLast(({ text, isComment }) => text !== ',' && !isComment) ?? token;
      const endOfArguments = last.start + last.text.length;
      calls.push({ callee: callee.text, start: callee.start, end: token.start + 1, endOfArguments, args });
    }
  }
  return calls.sort((a, b) => a.start - b.start);
}

function tokenize(source: string): Token[] {
  let end = 0;
  return [...source.matchAll(TOKEN)].map(({ 0: text, 1: comment, index: start }) => {
    const space = source.slice(end, start);
    end = start + text.length;
    return { text, start, isComment: comment !== undefined, space };
  });
}

/** Ignores a trailing comma. A comment after a comma belongs to the item on its line. */
function splitAtCommas(tokens: readonly Token[]): Token[][] {
  const items: Token[][] = [];
  let item: Token[] = [];
  let depth = 0;
  for (const token of tokens) {
    depth += Number(opens(token)) - Number(closes(token));
    const isTrailing = token.isComment && item.length === 0 && !/[\r\n]/.test(token.space);
    if (depth === 0 && token.text === ',') {
      items.push(item);
      item = [];
    } else if (isTrailing) (items.at(-1) ?? item).push(token);
    else item.push(token);
  }
  if (item.some(({ isComment }) => !isComment)) items.push(item);
  else items.at(-1)?.push(...item);
  return items;
}

function argumentOf(tokens: readonly Token[]): ScannedArgument {
  const code = tokens.filter(({ isComment }) => !isComment);
  const isNamed = code[1]?.text === '=' || code[1]?.text === ':';
  const value = isNamed ? code.slice(2) : code;
  return {
    name: isNamed ? code[0].text : undefined,
    value: textOf(value),
    items: isSequence(value) ? splitAtCommas(value.slice(1, -1)).map(textOf) : undefined,
    comments: tokens
      .filter(({ isComment }) => isComment)
      .map(({ text }) =>
        text
          .replace(/^(?:#|\/[/*])|\*\/$/g, '')
          .replace(/\s+/g, ' ')
          .trim(),
      ),
  };
}

/** Whether one pair of brackets encloses the tokens, and they are not a comprehension. */
function isSequence(tokens: readonly Token[]): boolean {
  let depth = 0;
  for (const token of tokens.slice(0, -1)) {
    depth += Number(opens(token)) - Number(closes(token));
    if (depth === 0 || token.text === 'for') return false;
  }
  return depth === 1;
}

const textOf = (tokens: readonly Token[]): string =>
  tokens.map(({ text, space }, index) => (index > 0 && space ? ` ${text}` : text)).join('');
