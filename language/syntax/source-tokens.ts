/** Tokens with the layout of their lines, and edits of the text between them. */
import type { Lexer } from 'langium';
import { advance, type ParserState } from './parser-state.ts';

export interface SourceToken {
  /** The name of its terminal, or the keyword. */
  readonly type: string;
  readonly text: string;
  readonly start: number;
  readonly end: number;
  readonly isFirstOnLine: boolean;
  /** Whether people begin statements here: at the start of a line, or after a brace. */
  readonly mayBegin: boolean;
  /** The indentation of its line, in characters. */
  readonly indent: number;
}

/** Replaces the characters from `start` to `end`. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

export function sourceTokens(lexer: Lexer, text: string): SourceToken[] {
  let indent = 0;
  return lexer
    .tokenize(text)
    .tokens.map(({ tokenType, image, startOffset: start, startLine, startColumn = 1 }, i, all) => {
      const isFirstOnLine = all[i - 1]?.startLine !== startLine;
      if (isFirstOnLine) indent = startColumn - 1;
      const mayBegin = isFirstOnLine || all[i - 1].image === '{' || all[i - 1].image === '}';
      return { type: tokenType.name, text: image, start, end: start + image.length, isFirstOnLine, mayBegin, indent };
    });
}

/** Like `advance`, but no statement begins in the middle of a line. */
export const advanceInLayout = (
  state: ParserState,
  { type, mayBegin }: Pick<SourceToken, 'type' | 'mayBegin'>,
): ParserState | undefined => advance(state, type, mayBegin ? 'any' : 'continues');

/** The index of the first token of the next line. */
export function nextLine(tokens: readonly SourceToken[], index: number): number {
  let next = index + 1;
  while (next < tokens.length && !tokens[next].isFirstOnLine) next++;
  return next;
}

/** `edits` are in the order of the text. */
export const applyEdits = (text: string, edits: readonly Edit[]): string =>
  edits.reduceRight((result, edit) => result.slice(0, edit.start) + edit.text + result.slice(edit.end), text);

export const growthOf = ({ start, end, text }: Edit): number => text.length - (end - start);
