/** The message and the quick fix for a repair. */
import { code, simpleError } from '../semantics/issues.ts';
import type { SourceToken } from '../syntax/source-tokens.ts';
import type { MarkedIssue } from '../syntax/syntax-errors.ts';
import { type TokenChange, TYPO_COST } from './token-changes.ts';
import type { BrokenText } from './viable-changes.ts';

const OPENING: Readonly<Record<string, string>> = { ')': '(', ']': '[', '}': '{' };

/** Signs that follow their token without a space. */
const isTrailing = (text: string): boolean => /^[,:)\]<>]$/.test(text);

export function describeChange(change: TokenChange, source: BrokenText): MarkedIssue {
  const { action, index, text, column } = change;
  const token = source.tokens[index];
  if (action === 'append') return appended(change, source);
  if (action === 'insert') return inserted(change, source);
  if (action === 'split') {
    const parts = [token.text.slice(0, column), token.text.slice(column)];
    return marked(
      token,
      `expected ${code(text)} between ${parts.map(code).join(' and ')}`,
      undefined,
      `Insert ${code(text)}`,
      parts.join(text),
    );
  }
  if (action === 'replace') {
    const hint = change.cost === TYPO_COST ? `did you mean ${code(text)}?` : undefined;
    const message = hint
      ? `${code(token.text)} is not a keyword here`
      : `expected ${code(text)}, found ${code(token.text)}`;
    return marked(token, message, hint, `Replace by ${code(text)}`, text);
  }
  const message = Object.hasOwn(OPENING, token.type)
    ? `there is no open ${code(OPENING[token.type])} for this ${code(token.text)}`
    : `unexpected ${code(token.text)}${token.isFirstOnLine ? '' : ` after ${code(source.tokens[index - 1].text)}`}`;
  return marked(token, message, 'remove it', `Remove ${code(token.text)}`, '');
}

function inserted({ index, text }: TokenChange, source: BrokenText): MarkedIssue {
  const token = source.tokens[index];
  const previous = source.tokens[index - 1];
  const title = `Insert ${code(text)}`;
  const where = token.isFirstOnLine ? 'before' : `between ${code(previous.text)} and`;
  const message = `expected ${code(text)} ${where} ${code(token.text)}`;
  const hint = text === '*' ? 'a product needs its operator' : closingHint(text, index, source);
  if (isTrailing(text)) return marked(previous, message, hint, title, previous.text + text);
  if (text === '(' || text === '[') return marked(token, message, hint, title, text + token.text);
  return marked(token, message, hint, title, `${previous?.end === token.start ? ' ' : ''}${text} ${token.text}`);
}

/** The mark is on the last character of the line. */
function appended({ index, text }: TokenChange, source: BrokenText): MarkedIssue {
  const { tokens } = source;
  const isLastLine = !source.text.includes('\n', tokens[index - 1].end);
  const message = `expected ${code(text)}, found the end of the ${isLastLine ? 'file' : 'line'}`;
  const opening = openingOf(text, index, tokens);
  let { end } = tokens[index - 1];
  let space = isTrailing(text) ? '' : ' ';
  if (text === '}' && tokens[opening + 1]?.isFirstOnLine !== false) {
    const head = tokens.findLast((token, i) => i <= opening && token.isFirstOnLine)!;
    space =
      (source.text.includes('\r\n') ? '\r\n' : '\n') +
      source.text.slice(head.start - head.indent, head.start).replace(/\S/g, ' ');
    end += /^[ \t]*\/\/.*/.exec(source.text.slice(end))?.[0].length ?? 0;
  }
  const replacement = source.text[end - 1] + space + text;
  return marked(
    { start: end - 1, end },
    message,
    closingHint(text, index, source),
    `Insert ${code(text)}`,
    replacement,
  );
}

function closingHint(closing: string, index: number, { tokens, text }: BrokenText): string | undefined {
  const at = openingOf(closing, index, tokens);
  if (at < 1) return undefined;
  if (closing === '}') {
    const head = tokens.findLast((token, i) => i < at && token.mayBegin)!;
    return `the block of ${code(head.text)} in line ${text.slice(0, head.start).split('\n').length} is not closed`;
  }
  return `the ${code(OPENING[closing])} after ${code(tokens[at - 1].text)} is not closed`;
}

/** The index of the bracket that `closing` would close before a token; -1 if there is none. */
function openingOf(closing: string, before: number, tokens: readonly SourceToken[]): number {
  let depth = 1;
  for (let index = before - 1; index >= 0; index--) {
    depth += Number(tokens[index].type === closing) - Number(tokens[index].type === OPENING[closing]);
    if (depth === 0) return index;
  }
  return -1;
}

function marked(
  { start, end }: Pick<SourceToken, 'start' | 'end'>,
  message: string,
  hint: string | undefined,
  title: string,
  replacement: string,
): MarkedIssue {
  return { start, end, issue: simpleError('syntax', message, hint, [{ title, replacement, isLikely: true }]) };
}
