/**
 * The syntax at the cursor, for completion and signature help. Only the declaration around it is read, so the time does
 * not depend on the length of the file.
 */
import { type CstNode, CstUtils, type LangiumCoreServices, type LangiumDocument } from 'langium';
import type * as ast from '../generated/ast.ts';
import { scratchDocument } from '../scratch-document.ts';
import { LEXEME } from '../syntax/lexemes.ts';
import type { ParserState } from '../syntax/parser-state.ts';
import { recover } from '../syntax/recover.ts';
import { sectionsOf } from '../syntax/sections.ts';
import { applyEdits, growthOf, type SourceToken, sourceTokens } from '../syntax/source-tokens.ts';

export type ParserServices = Pick<LangiumCoreServices['parser'], 'LangiumParser' | 'Lexer'>;

/** Stands for the name that is being typed. */
export const PLACEHOLDER = 'cursor__here';

export interface CursorSyntax {
  /** What can follow the text before the cursor. */
  readonly state: ParserState;
  readonly previous: SourceToken | undefined;
  readonly isFirstOnLine: boolean;
  /**
   * Parses the declaration with `text` in place of the characters from the cursor to `end`. Returns the last token of
   * `text`, or the token before the cursor if it is empty.
   */
  parseWith(text: string, end: number): CstNode | undefined;
}

/** `undefined` in comments and strings. */
export function cursorSyntax(
  parser: ParserServices,
  document: LangiumDocument,
  offset: number,
): CursorSyntax | undefined {
  const whole = document.textDocument.getText();
  const sections = sectionsOf(document.parseResult, whole);
  const section = sections.findLast(({ start }) => start < offset) ?? sections[0];
  const indent = ' '.repeat(document.textDocument.positionAt(section.start).character);
  const before = indent + whole.slice(section.start, offset);
  if (endsInCommentOrString(before)) return undefined;
  const tokens = sourceTokens(parser.Lexer, before);
  const previous = tokens.at(-1);
  return {
    state: recover(tokens).state,
    previous,
    isFirstOnLine: !previous || /[\n\r]/.test(before.slice(previous.end)),
    parseWith(text, end) {
      const changed = `${before}${text} ${whole.slice(end, section.end)}`;
      const { edits } = recover(sourceTokens(parser.Lexer, changed));
      const model = parser.LangiumParser.parse<ast.Model>(applyEdits(changed, edits)).value;
      scratchDocument(model, document);
      const last = (text ? before.length + text.length : (previous?.end ?? 0)) - 1;
      const skipped = edits.find((edit) => edit.start <= last && last < edit.end);
      const moved = edits.reduce((sum, edit) => sum + (edit.end <= last ? growthOf(edit) : 0), skipped?.start ?? last);
      return model.$cstNode && CstUtils.findLeafNodeBeforeOffset(model.$cstNode, moved);
    },
  };
}

/** A string that is still open ends with its line. */
const LEXEME_OR_OPEN_STRING = new RegExp(`${LEXEME.source}|"[^\\n\\r]*`, 'g');

function endsInCommentOrString(text: string): boolean {
  const last = [...`${text} `.matchAll(LEXEME_OR_OPEN_STRING)].at(-1);
  return last !== undefined && last.index + last[0].length > text.length;
}
