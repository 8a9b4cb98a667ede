/** The errors of lexer and parser with their explanations, at most one per line. */
import { CstUtils, type LangiumDocument, type Lexer } from 'langium';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import { plainRuleName, wantedBy } from '../parser-messages.ts';
import { explainCharacter } from './explain-character.ts';
import { explainParserError } from './explain-parser-error.ts';
import { issueOf } from './explained-error.ts';
import type { SyntaxIssue } from './syntax-spot.ts';
import type { Token } from './token.ts';
import { tokenBefore } from './token-before.ts';

/** An issue with the offsets of the text that it marks. */
export interface MarkedIssue {
  readonly issue: SyntaxIssue;
  readonly start: number;
  readonly end: number;
}

/** Parser errors that are explained in a section. Only the first is reported, but an explanation can move its mark. */
const MAX_EXPLAINED = 3;

/**
 * The first errors after each of `sectionStarts`, in the order of the text. Within a line, an unknown character is the
 * cause of what the parser finds.
 */
export function syntaxErrors(
  document: LangiumDocument,
  lexer: Lexer,
  catalog: Catalog,
  sectionStarts: readonly number[],
  wholeText = document.textDocument.getText(),
): MarkedIssue[] {
  const byLine = new Map<number, MarkedIssue>();
  const lineOf = (offset: number): number => document.textDocument.positionAt(offset).line;
  for (const error of document.parseResult.lexerErrors) {
    const { offset: start, length } = error;
    if (byLine.has(lineOf(start))) continue;
    const issue: SyntaxIssue = issueOf(error) ?? explainCharacter(document.textDocument.getText(), start, length);
    byLine.set(lineOf(start), { issue, start, end: start + (issue.length ?? length) });
  }
  for (const error of parserErrors(document, lexer, catalog, sectionStarts, wholeText)) {
    if (!byLine.has(lineOf(error.start))) byLine.set(lineOf(error.start), error);
  }
  return [...byLine.values()].sort((a, b) => a.start - b.start);
}

/** Errors that follow from the parser's recovery are dropped. */
function parserErrors(
  { parseResult, textDocument }: LangiumDocument,
  lexer: Lexer,
  catalog: Catalog,
  sectionStarts: readonly number[],
  wholeText: string,
): MarkedIssue[] {
  const text = textDocument.getText();
  let before = Number.NEGATIVE_INFINITY;
  const independent = parseResult.parserErrors.filter(({ token }) => {
    const offset = isEnd(token) ? text.length : token.startOffset;
    const isNew = !isSoonAfter(before, offset, text);
    before = offset;
    return isNew;
  });
  const leading = new Set(
    sectionStarts.flatMap((start) =>
      independent.filter(({ token }) => isEnd(token) || token.startOffset >= start).slice(0, MAX_EXPLAINED),
    ),
  );
  // After a missing bracket, the parser reads the next line as the content of the bracket.
  const swallowed = new Set<number>();
  return [...leading].flatMap(({ token, message, context }) => {
    if (swallowed.has(token.startLine ?? 0)) return [];
    const found = isEnd(token) ? undefined : token;
    const previous = tokenBefore(found?.startOffset ?? text.length, parseResult, lexer);
    const root = parseResult.value.$cstNode;
    const node = root && previous && CstUtils.findLeafNodeAtOffset(root, previous.startOffset)?.astNode;
    const rule = plainRuleName(context?.ruleStack?.at(-1) ?? '');
    const wanted = wantedBy(message);
    const issue = explainParserError({ message, wanted, found, previous, node, rule, text, wholeText, catalog });
    const [start, end] =
      issue.span ?? (issue.isBehindPrevious ? lastCharacterOf(previous) : spanOf(found, issue.length));
    if (found?.startLine && wanted === '(') swallowed.add(found.startLine);
    return [{ issue, start, end }];
  });
}

const isEnd = (token: Token): boolean => token.tokenType.name === 'EOF' || !(token.startOffset >= 0);

/** An error that follows another one within fewer tokens is usually caused by it. */
const MIN_TOKENS_BETWEEN = 3;

function isSoonAfter(before: number, offset: number, text: string): boolean {
  if (!(before >= 0 && before < offset)) return false;
  const between = text.slice(before, offset).match(/\w+|[^\s\w]+/g) ?? [];
  return between.length < MIN_TOKENS_BETWEEN;
}

function spanOf(token: Token | undefined, length?: number): [number, number] {
  return token ? [token.startOffset, token.startOffset + (length || token.image.length)] : [0, 0];
}

function lastCharacterOf(token: Token | undefined): [number, number] {
  const [, end] = spanOf(token);
  return [Math.max(0, end - 1), end];
}
