/** Recognizers of forms that are valid in another place of the language. */
import { code, replaceLikelyBy, replaceSafelyBy, simpleError } from '../semantics/issues.ts';
import { depthChange, itemsAt } from './brackets.ts';
import { nextCode } from './lexemes.ts';
import type { SyntaxIssue, SyntaxSpot } from './syntax-spot.ts';
import { lineBefore } from './token.ts';

/** `for r in 0 ..< n where r != c`, in a loop or a comprehension. */
export function whereInLoop({ found, rule, wanted, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (!found || !/^(?:where|when)$/.test(found.image)) return undefined;
  const start = wanted === ']' ? openBracketBefore(text, found.startOffset) : 0;
  const head = /[^{}]*$/.exec(text.slice(Math.max(start, found.startOffset - MAX_HEAD), found.startOffset))?.[0] ?? '';
  if (!(wanted === ']' || (rule === 'Block' && wanted === '{')) || !/\bfor\b[\s\S]*\bin\b/.test(head)) return undefined;
  const message = `the filter of a loop begins with \`if\`, found ${code(found.image)}`;
  return simpleError('syntax', message, 'write `if`', [replaceSafelyBy('if')]);
}

/** Characters between `for` and its filter. */
const MAX_HEAD = 400;

/** The offset of the innermost bracket that is open at `offset`, or -1. */
function openBracketBefore(text: string, offset: number): number {
  let depth = 0;
  for (let at = offset - 1; at >= 0 && !'{}'.includes(text[at]); at--) {
    depth += depthChange(text[at]);
    if (depth > 0) return at;
  }
  return -1;
}

const isRange = (item: string): boolean =>
  [...item.matchAll(/\.\./g)].some(({ index }) => openBracketBefore(item, index) < 0);

/** `[0 .. 3]`, `[0 .. 3, 8]`, `[0 .. 3, 4 .. 7]` */
export function rangeInBrackets({ found, rule, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (!found?.image.startsWith('..') || rule !== 'Primary') return undefined;
  const start = openBracketBefore(text, found.startOffset);
  const list = text[start] === '[' ? itemsAt(text, start) : undefined;
  if (!list || list.items.some((item) => /\bfor\b|\/\/|\.\.\./.test(item))) return undefined;
  const items = list.items.map((item) => item.trim());
  const span = [start, list.end] as const;
  const message = 'a range is already a list, found one in square brackets';
  if (items.length > 1) {
    const joined = items.map((item) => (isRange(item) ? `(${item})` : `[${item}]`)).join(' + ');
    const nested = `[${items.map((item) => (isRange(item) ? `(${item})` : item)).join(', ')}]`;
    const meanings = [...(items.every((item) => isRange(item) || item.startsWith('[')) ? [nested] : []), `(${joined})`];
    const fixes = meanings.map((meant) => replaceLikelyBy(meant));
    return { ...simpleError('syntax', message, `write ${meanings.map(code).join(' or ')}`, fixes), span };
  }
  const before = text.slice(text.lastIndexOf('\n', start) + 1, start);
  const isWholeValue =
    /(?:[^=!<>]=|[(,:]|\b(?:in|on|return|reduce|copy))\s*$/.test(before) &&
    !/^\s*state\b[^(]*$/.test(before) &&
    !/^\s*[[+=!]/.test(text.slice(list.end)) &&
    (text[openBracketBefore(text, start)] !== '[' || /\bin\s+$/.test(before));
  const meant = isWholeValue && !/\w$/.test(before) ? items[0] : `(${items[0]})`;
  return { ...simpleError('syntax', message, `write ${code(meant)}`, [replaceLikelyBy(meant)]), span };
}

/** `let sizes = 1 .. 64 by *2`, whose nearest repair would turn the factor into a step. */
export function factorOutsideOfVary({ found, previous, text }: SyntaxSpot): SyntaxIssue | undefined {
  const by = [found, previous].find((token) => token?.image === 'by');
  const written = by && /^by\s*\*/.exec(text.slice(by.startOffset))?.[0];
  if (!by || !written || !/^(?!\s*(?:vary|search)\b).*\.\./.test(lineBefore(text, by))) return undefined;
  const message = 'only a range of `vary` or `search` can have a factor';
  const issue = simpleError('syntax', message, 'list the powers, as in `[2 ^ k for k in 0 .. 6]`');
  return { ...issue, span: [by.startOffset, by.startOffset + written.length] };
}

/** `let a = if c { 1 } else { 2 }` */
export function bracesAsValue({ found, previous, wanted, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (found?.image !== '{' || wanted !== 'then' || !previous) return undefined;
  const start = found.startOffset;
  const message = 'as a value, `if` takes `then` and `else` instead of braces';
  const branches = branchesAt(text, start);
  if (!branches) return simpleError('syntax', message, 'write `if condition then a else b`');
  const meant = `${/\s/.test(text[start - 1]) ? '' : ' '}${branches.text}`;
  const span = [start, branches.end] as const;
  // An operator after the last brace would become a part of the last branch.
  if (/^[ \t]*(?:[-+*^@<>=!]|\/[^/*]|(?:mod|div|xor|and|or)\b)/.test(text.slice(branches.end))) {
    return { ...simpleError('syntax', message, 'write `(if condition then a else b)`'), span };
  }
  const isContinued = /^(?:[-+*/^@<>=!([.]|(?:mod|div|xor|and|or)\b)/.test(nextCode(text, branches.end));
  const applicability = isContinued ? { isLikely: true } : { isCertain: true };
  const fix = { title: 'Write `then` and `else`', replacement: meant, ...applicability };
  return { ...simpleError('syntax', message, 'write `if condition then a else b`', [fix]), span };
}

/** `2 * if c then a else b` */
export function conditionalAsOperand({ found, previous }: SyntaxSpot): SyntaxIssue | undefined {
  if (found?.image !== 'if' || !previous || previous.endLine !== found.startLine) return undefined;
  if (!/^(?:[-+*/^@<>]|[<>=!]=|mod|div|xor|and|or|not)$/.test(previous.image)) return undefined;
  const message = `an \`if\` after ${code(previous.image)} needs parentheses`;
  return simpleError('syntax', message, 'write `(if condition then a else b)`');
}

interface Rewritten {
  readonly text: string;
  /** The offset after the original text. */
  readonly end: number;
}

/** Rewrites `{ a } else if c { b } else { d }`. */
function branchesAt(text: string, open: number): Rewritten | undefined {
  const first = valueInBraces(text, open);
  const link = first && /^\s*else\s*(if\b[^{}]*?)?\s*(?=\{)/.exec(text.slice(first.end));
  if (!first || !link) return undefined;
  const [between, condition] = link;
  const rest = (condition ? branchesAt : valueInBraces)(text, first.end + between.length);
  return rest && { text: `then ${first.text} else ${condition ? `${condition} ` : ''}${rest.text}`, end: rest.end };
}

/** `undefined` if the braces contain statements. */
function valueInBraces(text: string, open: number): Rewritten | undefined {
  let value = '';
  let at = open + 1;
  while (text[at] !== '}') {
    if (at >= text.length) return undefined;
    const part = text[at] === '{' ? branchesAt(text, at) : { text: text[at], end: at + 1 };
    if (!part) return undefined;
    value += part.text;
    at = part.end;
  }
  if (value.trim() === '' || /[^=!<>]=[^=]|\breturn\b/.test(value.replace(/\/\/.*/g, ''))) return undefined;
  const endsWithComment = /\/\/.*$/.test(value.trim());
  return { text: endsWithComment ? value.trimStart() : value.trim(), end: at + 1 };
}
