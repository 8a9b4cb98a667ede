/**
 * Explains characters that begin no token: operators and quotation marks of other languages, and what comes with copied
 * text.
 */
import type { Fix } from '../../runtime/api/issue.ts';
import { code, replaceBy, replaceLikelyBy, replaceSafelyBy, simpleError } from '../semantics/issues.ts';
import { ANY_INVISIBLE, codePoint, namesOfInvisible } from './invisible.ts';
import { nextCode } from './lexemes.ts';
import { beginsWithOperand } from './loose-statements.ts';
import { hidesCode } from './python-habits.ts';
import type { SyntaxIssue } from './syntax-spot.ts';

interface Habit {
  readonly hint: string;
  readonly replacement?: string;
  /** Whether the sign has another meaning or precedence in some languages. */
  readonly isAmbiguous?: boolean;
  /** Whether the sign has one reading between these parts of its line; always if absent. */
  readonly isSafeAt?: (before: string, after: string) => boolean;
}

const HABITS: Readonly<Record<string, Habit>> = {
  '~': { hint: 'an equation has a tolerance: `a == b within 1%`' },
  '≈': { hint: 'an equation has a tolerance: `a == b within 1%`' },
  '±': { isAmbiguous: true, hint: 'write `within`', replacement: 'within' },
  '?': { hint: 'a choice is written `if a > b then a else b`' },
  '&&': { hint: 'write `and`', replacement: 'and' },
  '&': { isAmbiguous: true, hint: 'write `and`', replacement: 'and' },
  '||': { hint: 'write `or`', replacement: 'or' },
  '|': { isAmbiguous: true, hint: 'write `or`', replacement: 'or' },
  '!': { isAmbiguous: true, hint: 'write `not`', replacement: 'not' },
  ';': { hint: 'items are separated by commas, and lines need no separator' },
  '#': {
    hint: 'a comment begins with `//`',
    replacement: '//',
    isSafeAt: (before, after) => before.trim() === '' || !hidesCode(after),
  },
  '…': { isAmbiguous: true, hint: 'a range is written with two dots: `1 .. 8`', replacement: '..' },
  '→': { hint: 'write `->`', replacement: '->' },
  '↔': { hint: 'write `<->`', replacement: '<->' },
  '·': { isAmbiguous: true, hint: 'write `*`', replacement: '*' },
  // In LaTeX and MATLAB, it begins a comment.
  '%': {
    hint: 'the remainder of a division is written `a mod b`',
    replacement: 'mod',
    isSafeAt: (before, after) => /[\w)\]] ?$/.test(before) && beginsWithOperand(after),
  },
  '"': { hint: 'close the text with a second `"` on the same line' },
  '≤': { hint: 'write `<=`', replacement: '<=' },
  '≥': { hint: 'write `>=`', replacement: '>=' },
  '≠': { hint: 'write `!=`', replacement: '!=' },
  // `torus(8 × 8)` has two dimensions.
  '×': { hint: 'write `*`', replacement: '*', isSafeAt: (before) => !/[([][^)\]]*$/.test(before) },
  '÷': { hint: 'write `/`', replacement: '/' },
  '−': { hint: 'write `-`', replacement: '-' },
};

export function explainCharacter(text: string, offset: number, length: number): SyntaxIssue {
  const found = text.slice(offset, offset + length);
  const special =
    invisible(found) ??
    colour(text, offset) ??
    pasted(text, offset) ??
    quotes(text, offset) ??
    approximately(text, offset) ??
    dash(text, offset) ??
    wide(text, offset);
  if (special) return special;
  const key = HABITS[found] ? found : found.charAt(0);
  const habit = HABITS[key] ?? pointHabit(text, offset);
  const fixes = habit ? fixesOf(habit, text, offset, offset + key.length) : [];
  if (found.startsWith('"'))
    return simpleError('syntax', 'this text has no closing quotation mark', habit?.hint, fixes);
  if (key === ';') fixes.push(withoutSemicolon(text, offset));
  const issue = simpleError('syntax', `${code(found)} is not valid here`, habit?.hint ?? letterHint(found), fixes);
  // A run of wrong characters is one issue; the fix replaces the first.
  return HABITS[key] && key.length < found.length ? { ...issue, length: key.length } : issue;
}

function fixesOf({ replacement, isAmbiguous, isSafeAt }: Habit, text: string, start: number, end: number): Fix[] {
  if (replacement === undefined) return [];
  const before = text.slice(text.lastIndexOf('\n', start) + 1, start);
  const after = /^.*/.exec(text.slice(end))?.[0] ?? '';
  const fix = replaceLikelyBy(replacement, !isAmbiguous && (isSafeAt?.(before, after) ?? true));
  if (!/^\w/.test(replacement)) return [fix];
  // A word must not join its operands, as in `r%n`.
  const left = /[^\s([]$/.test(before) ? ' ' : '';
  const right = /^\S/.test(after) ? ' ' : '';
  return [{ ...fix, replacement: left + replacement + right }];
}

/** `a ~= b within 1%`. Without the tolerance, `~=` could be the inequality of MATLAB. */
function approximately(text: string, offset: number): SyntaxIssue | undefined {
  const sign = /^(?:~=|~~?|≈)(?=.*\bwithin\b)/.exec(text.slice(offset))?.[0];
  if (sign === undefined) return undefined;
  const issue = simpleError('syntax', `${code(sign)} is not valid here`, 'write `==`; `within` gives the tolerance', [
    replaceSafelyBy('=='),
  ]);
  return { ...issue, length: sign.length };
}

/** Between the items of a list, a comma was meant. */
function withoutSemicolon(text: string, offset: number): Fix {
  const line = text.slice(text.lastIndexOf('\n', offset) + 1, offset);
  const isItem = (line.match(/[([]/g)?.length ?? 0) > (line.match(/[)\]]/g)?.length ?? 0);
  if (isItem) return replaceLikelyBy(',');
  const fix = { title: 'Remove it', replacement: /^\S;\w/.test(text.slice(offset - 1, offset + 2)) ? ' ' : '' };
  // A sign after it would continue the statement.
  return /^(?:[A-Za-z_};]|$)/.test(nextCode(text, offset + 1)) ? { ...fix, isCertain: true } : fix;
}

function invisible(found: string): SyntaxIssue | undefined {
  const run = new RegExp(`^[${ANY_INVISIBLE}]+`).exec(found)?.[0];
  if (!run) return undefined;
  const message = `found an invisible character: ${namesOfInvisible(run)}`;
  const fix = { title: 'Remove it', replacement: '', isCertain: true };
  return { ...simpleError('syntax', message, 'remove it', [fix]), length: run.length };
}

/** Terminals write colours as an escape character and `[32m`, which are copied with the text. */
function colour(text: string, offset: number): SyntaxIssue | undefined {
  const run = text.charAt(offset) === '\u001b' ? /^\[[\d;]*m/.exec(text.slice(offset + 1))?.[0] : undefined;
  if (run === undefined) return undefined;
  const fix = { title: 'Remove it', replacement: '', isCertain: true };
  const hint = 'remove it, or copy the text without colours';
  return {
    ...simpleError('syntax', `found a terminal colour code: \`ESC ${run}\``, hint, [fix]),
    length: run.length + 1,
  };
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&gt;': '>',
  '&lt;': '<',
  '&amp;': '&',
  '&quot;': '"',
  '&apos;': "'",
  '&#39;': "'",
  '&nbsp;': ' ',
};

/** HTML entities and Markdown code fences, from text copied out of web pages and chats. */
function pasted(text: string, offset: number): SyntaxIssue | undefined {
  const entity = /^&(?:\w+|#\d+);/.exec(text.slice(offset, offset + 8))?.[0] ?? '';
  const sign = ENTITIES[entity];
  if (sign) {
    const hint = `write ${code(sign)}`;
    const issue = simpleError('syntax', `${code(entity)} is not valid here`, hint, [replaceSafelyBy(sign)]);
    return { ...issue, length: entity.length };
  }
  const fence = /^(?:`{3,}|~{3,})[^\r\n]*/.exec(text.slice(offset))?.[0];
  if (!fence || !/(?:^|[\r\n])[ \t]*$/.test(text.slice(0, offset))) return undefined;
  const fix = { title: 'Remove the line', replacement: '', isCertain: true };
  const issue = simpleError('syntax', 'this line is a Markdown code fence', 'remove the line', [fix]);
  return { ...issue, length: fence.length };
}

/** Quotation marks that open a text elsewhere, each with the marks that can close it. */
const QUOTES: Readonly<Record<string, string>> = {
  '“': '”"“',
  '”': '”"“',
  '„': '“”"',
  '‟': '”"“',
  '«': '»',
  '»': '«',
  "'": "'’",
  '‘': "’‘'",
  '’': "’'",
  '‚': '‘’',
  '`': '`',
  '"': '”“„',
};

function quotes(text: string, offset: number): SyntaxIssue | undefined {
  const open = text.charAt(offset);
  const closing = Object.hasOwn(QUOTES, open) ? QUOTES[open] : undefined;
  if (closing === undefined) return undefined;
  const rest = /^[^\r\n]*/.exec(text.slice(offset + 1))?.[0] ?? '';
  const end = rest.search(new RegExp(`[${closing}]`));
  const what = open === '"' ? 'this text ends with a different quotation mark' : `${code(open)} is not valid here`;
  const hint = /["'`’]/.test(open)
    ? 'a text is written in double quotes'
    : 'a text is written in straight double quotes';
  if (end < 0) {
    // Without a closing mark, only the opening one can be replaced.
    return open === '"' ? undefined : simpleError('syntax', what, hint, /["'`’‘‚]/.test(open) ? [] : [replaceBy('"')]);
  }
  const inner = rest.slice(0, end).replace(/(?<!\\)"/g, '\\"');
  // Primes as in `a' * b'`, apostrophes, triple quotes and Markdown's backticks do not delimit a text.
  const neighbours = text.charAt(offset - 1) + rest.charAt(end + 1);
  const isSafe =
    open !== '`' && !/[\w']/.test(neighbours) && !/[)\]]/.test(text.charAt(offset - 1)) && !inner.endsWith('\\');
  return { ...simpleError('syntax', what, hint, [replaceLikelyBy(`"${inner}"`, isSafe)]), length: end + 2 };
}

/** A dash or hyphen that is not ASCII: a minus, or a range. */
function dash(text: string, offset: number): SyntaxIssue | undefined {
  const found = text.charAt(offset);
  const message = `${code(found)} is not valid here`;
  if (/[‐‑]/.test(found)) return { ...simpleError('syntax', message, 'write `-`', [replaceSafelyBy('-')]), length: 1 };
  if (!/[‒–—―]/.test(found)) return undefined;
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);
  const meant = /^\s*vary\b/.test(line) && !/[[(]/.test(line) ? ['..', '-'] : ['-', '..'];
  const hint = 'write `-` for a difference, `..` for a range';
  return { ...simpleError('syntax', message, hint, meant.map(replaceBy)), length: 1 };
}

/** Full-width characters of East Asian keyboards: `（`, `，`, `：`. One fix replaces all of them on the line. */
function wide(text: string, offset: number): SyntaxIssue | undefined {
  const run = /^[\uff01-\uff5e](?:[^\r\n]*[\uff01-\uff5e])?/.exec(text.slice(offset))?.[0];
  if (!run) return undefined;
  const plain = run.replace(/[\uff01-\uff5e]/g, (sign) => sign.normalize('NFKC'));
  // The replacement also changes the texts and comments between the characters.
  const isSafe = !/["“#]|\/[/*]/.test(plain);
  const first = run.charAt(0);
  const hint = `write ${code(first.normalize('NFKC'))}`;
  const issue = simpleError('syntax', `${code(first)} is not valid here`, hint, [replaceLikelyBy(plain, isSafe)]);
  return { ...issue, length: run.length };
}

/** Letters of other alphabets can look like Latin ones, so the hint has their code point. */
function letterHint(found: string): string | undefined {
  const letter = /^\p{L}/u.exec(found)?.[0];
  return letter && `names have letters from a to z, digits and \`_\`; this letter is ${codePoint(letter)}`;
}

function pointHabit(text: string, offset: number): Habit | undefined {
  if (text[offset] !== '.') return undefined;
  if (text.slice(offset - 2, offset) === '..') return { hint: 'a range is written with two dots: `1 .. 8`' };
  if (/[A-Za-z]\.[A-Za-z]/.test(text.slice(offset - 1, offset + 2))) {
    return { hint: 'a result at another point is written `time[axis: value]`' };
  }
  const isInNumber = /\d/.test(text.slice(offset - 1, offset)) || /\d/.test(text.slice(offset + 1, offset + 2));
  return isInNumber ? { hint: 'a decimal point has digits on both sides: `0.5`' } : undefined;
}
