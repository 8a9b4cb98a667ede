/**
 * Splits a text, which may have syntax errors, into sections that can be read independently. A section is one
 * declaration, and whatever the parser could not read after it.
 */
import type { AstNode, ParseResult } from 'langium';
import * as ast from '../generated/ast.ts';
import { piecesOf } from '../incremental/blocks.ts';

export interface Section {
  readonly start: number;
  readonly end: number;
  /** Its first import or declaration. */
  readonly node: AstNode | undefined;
  readonly hasError: boolean;
}

export function sectionsOf({ value, parserErrors, lexerErrors }: ParseResult, text: string): Section[] {
  // An error at the first token of a declaration belongs to the declaration before it.
  const errors = [
    ...parserErrors.map(({ token }) => (token.startOffset >= 0 ? token.startOffset : text.length)),
    ...lexerErrors.map(({ offset }) => offset + 1),
  ];
  const sections: Section[] = [];
  let start = 0;
  let node: AstNode | undefined;
  const until = (end: number): Section => {
    const hasError = errors.some((offset) => (start < offset || start === 0) && offset <= end);
    return { start, end, node, hasError };
  };
  for (const piece of piecesOf(value)) {
    const section = until(piece.$cstNode?.offset ?? start);
    if (section.hasError && !isSurelyTopLevel(piece, text.slice(start, section.end))) continue;
    if (section.end > start) sections.push(section);
    start = section.end;
    node = piece;
  }
  return [...sections, until(text.length)];
}

/** After an error, the parser also takes `let`, `workers(8)` and `schedule dataflow` inside of braces for declarations. */
function isSurelyTopLevel(piece: AstNode, before: string): boolean {
  if (ast.isKindDeclaration(piece)) return piece.name !== undefined && (piece.value ?? piece.body) !== undefined;
  return !ast.isLetDeclaration(piece) || (before.endsWith('\n') && !before.includes('{'));
}
