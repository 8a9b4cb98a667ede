/** The one rule for a comment that may continue a division of Python: it parses as arithmetic on numeric names in scope. */
import { beginsWithOperand, looseStatements } from './loose-statements.ts';

export interface Divisor {
  readonly text: string;
  readonly hasNames: boolean;
  /** NaN if it is not known. */
  readonly value: number;
  /** The token after the arithmetic. */
  readonly next: string | undefined;
}

/** The value of a name: NaN for any number, and `undefined` if it is no number in scope. */
export type ValueOfName = (name: string, isCalledOrIndexed: boolean) => number | undefined;

const floorDivide = (a: number, b: number): number => Math.floor(a / b);
const remainder = (a: number, b: number): number => a - b * floorDivide(a, b);

/** From the loosest to the tightest. */
const OPERATORS: readonly Readonly<Record<string, (a: number, b: number) => number>>[] = [
  { '+': (a, b) => a + b, '-': (a, b) => a - b },
  { '*': (a, b) => a * b, '/': (a, b) => a / b, div: floorDivide, '%': remainder, mod: remainder },
  { '^': Math.pow, '**': Math.pow },
];

/** Bounds the recursion. */
const MAX_TOKENS = 200;

/** `comment` is the text after `//`. A further `//` ends it. */
export function readDivisor(comment: string, valueOfName: ValueOfName): Divisor | undefined {
  if (!beginsWithOperand(comment)) return undefined;
  const tokens = looseStatements(comment)[0].tokens.slice(0, MAX_TOKENS);
  let position = 0;
  let hasNames = false;
  const peek = (): string => tokens[position]?.text ?? '';
  const take = (): string => tokens[position++]?.text ?? '';

  function readOperation(level: number): number | undefined {
    if (level === OPERATORS.length) return readOperand();
    let left = readOperation(level + 1);
    while (left !== undefined && Object.hasOwn(OPERATORS[level], peek())) {
      const apply = OPERATORS[level][take()];
      const right = readOperation(level + 1);
      left = right === undefined ? undefined : apply(left, right);
    }
    return left;
  }
  function readOperand(): number | undefined {
    const text = take();
    if (text === '-') {
      const value = readOperand();
      return value && -value;
    }
    if (text === '(') {
      const value = readOperation(0);
      return take() === ')' ? value : undefined;
    }
    if (/^\d/.test(text)) return Number(text.replaceAll('_', ''));
    if (!/^\w/.test(text)) return undefined;
    hasNames = true;
    const start = position;
    // A remark in parentheses follows a blank, unlike the arguments of a call.
    while (/^[([.]$/.test(peek()) && tokens[position].start === tokens[position - 1].end) {
      const { depth } = tokens[position++];
      while (tokens[position]?.depth > depth) position++;
      if (take() === '') return undefined;
    }
    return valueOfName(text, position > start);
  }

  const value = readOperation(0);
  if (value === undefined) return undefined;
  return { text: comment.slice(0, tokens[position - 1].end).trim(), hasNames, value, next: tokens[position]?.text };
}
