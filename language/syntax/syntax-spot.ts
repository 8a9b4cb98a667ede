/**
 * A syntax error with its place, and the message for it: input and output of the recognizers in
 * `explain-parser-error.ts`.
 */
import type { AstNode } from 'langium';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { Issue } from '../../runtime/api/issue.ts';
import type { Wanted } from '../parser-messages.ts';
import type { Token } from './token.ts';

export interface SyntaxSpot {
  /** The parser's own sentence. */
  readonly message: string;
  /** What the parser expected; absent for names and expressions. */
  readonly wanted: Wanted | undefined;
  /** Missing at the end of the file. */
  readonly found: Token | undefined;
  /** The token before it in the text. */
  readonly previous: Token | undefined;
  /** The innermost node that has `previous`. */
  readonly node?: AstNode;
  /** The grammar rule in which the parser was. */
  readonly rule: string;
  readonly text: string;
  /** The whole file, of which the text of a repair has only some declarations. */
  readonly wholeText: string;
  readonly catalog: Catalog;
}

export interface SyntaxIssue extends Issue {
  /** `true` if the cause is not recognized with certainty, so that repairs of single tokens are tried too. */
  readonly isGuess?: boolean;
  /** How many characters are wrong, where it is more than the token found. */
  readonly length?: number;
  /** The offsets of the wrong text, where it begins before the token found. */
  readonly span?: readonly [start: number, end: number];
  /** `true` if something is missing after the previous token: the issue is placed there, not on the next line. */
  readonly isBehindPrevious?: boolean;
}

/** Lets a repair that writes this token keep the hint of the issue. */
export const expecting = (expectedToken: string | undefined, issue: Issue): Issue => ({
  ...issue,
  data: { expectedToken },
});
