/** Chevrotain's token, by way of Langium's types: the language depends on Langium only. */
import type { ParseResult } from 'langium';

export type Token = ParseResult['parserErrors'][number]['token'];
export type TokenType = Token['tokenType'];

export const isNumber = (token: Token | undefined): boolean =>
  token?.tokenType.name === 'INT' || token?.tokenType.name === 'FLOAT';

/** The text before a token on its line. */
export function lineBefore(text: string, token: Token): string {
  return text.slice(text.lastIndexOf('\n', token.startOffset - 1) + 1, token.startOffset);
}

/** The line of a token without its indentation and comment, with its offsets. */
export function lineAround(text: string, token: Token): { readonly line: string; readonly span: [number, number] } {
  const before = lineBefore(text, token).trimStart();
  const start = token.startOffset - before.length;
  const line = (before + /^.*/.exec(text.slice(token.startOffset))?.[0]).replace(/\s*(\/\/.*)?$/, '');
  return { line, span: [start, start + line.length] };
}

export const ASSIGNMENT_OPERATORS: ReadonlySet<string> = new Set(['=', '+=', '-=', '*=', '/=']);
