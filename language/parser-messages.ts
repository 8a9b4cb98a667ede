/**
 * Messages of the parser: the expected and the found text, in terms of the language. `syntax/explain-parser-error.ts`
 * adds hints.
 */
import { LangiumParserErrorMessageProvider } from 'langium';
import type { Token, TokenType } from './syntax/token.ts';

const DECLARATION = 'a declaration, such as `experiment`, `topology` or `optimizer`';
const STATEMENT = 'a line of an experiment, such as `vary`, `chart` or `expect`';
const BODY_LINE = 'a statement, such as an assignment, `let` or `for`';
const TEXT = 'a text in quotes';

/** What the parser can expect apart from a single token. */
const PHRASES = { declaration: DECLARATION, statement: STATEMENT, bodyLine: BODY_LINE, text: TEXT } as const;

/** A key of `PHRASES`, or a token such as `=`. */
export type Wanted = keyof typeof PHRASES | (string & {});

/** The expected text at the start of each rule, for errors without a single expected token. */
const WANTED: Readonly<Record<string, string>> = {
  Model: DECLARATION,
  Declaration: DECLARATION,
  Statement: STATEMENT,
  Experiment: STATEMENT,
  KindDeclaration: '`=`',
  Assignment: '`=`',
  Parameter: '`:`',
  BodyStatement: BODY_LINE,
  Block: BODY_LINE,
  LetDeclaration: 'a name',
  Name: 'a name',
  Word: 'a name',
  Vary: 'a name or a tuple of names',
  Iteration: 'a name or a tuple of names',
  Link: '`<->` or `->`',
};

export class SynclineParserMessages extends LangiumParserErrorMessageProvider {
  override buildMismatchTokenMessage(options: { expected: TokenType; actual: Token; ruleName: string }): string {
    return expectedFound(spell(options.expected, options.actual, plainRuleName(options.ruleName)), options.actual);
  }

  override buildNotAllInputParsedMessage(options: { firstRedundant: Token; ruleName: string }): string {
    return expectedFound(DECLARATION, options.firstRedundant);
  }

  override buildNoViableAltMessage(options: { actual: Token[]; previous: Token; ruleName: string }): string {
    return expectedFound(wantedIn(options.ruleName), options.actual[0]);
  }

  override buildEarlyExitMessage(options: { actual: Token[]; previous: Token; ruleName: string }): string {
    return expectedFound(wantedIn(options.ruleName), options.actual[0]);
  }
}

/** Langium marks rule names with a zero-width character. */
export const plainRuleName = (name: string): string => name.replaceAll('\u200b', '');

const wantedIn = (rule: string): string => WANTED[plainRuleName(rule)] ?? 'an expression';

const isEnd = (token: Token | undefined): boolean => !token || token.tokenType.name === 'EOF';

function expectedFound(wanted: string, found: Token | undefined): string {
  return sentence(wanted, isEnd(found) ? 'the end of the file' : `\`${found?.image}\``);
}

const sentence = (wanted: string, found: string): string => `expected ${wanted}, found ${found}`;

const [BEFORE_WANTED, BEFORE_FOUND] = sentence('\0', '\0').split('\0');

const phraseIn = (message: string): string =>
  message.slice(BEFORE_WANTED.length, message.indexOf(BEFORE_FOUND, BEFORE_WANTED.length));

/** What the parser expected. Its errors have only a message, so this inverts `sentence`, whatever its wording is. */
export function wantedBy(message: string): Wanted | undefined {
  const phrase = phraseIn(message);
  return Object.entries(PHRASES).find(([, text]) => text === phrase)?.[0] ?? /^`([^`]+)`$/.exec(phrase)?.[1];
}

/** The same message of the parser for a line that goes on after a complete statement. */
export const beyondEndOfLine = (found: Token): string => expectedFound('the end of the line', found);

/** The same message of the parser for a line that ends too early. */
export const atEndOfLine = (message: string): string => sentence(phraseIn(message), 'the end of the line');

function spell(type: TokenType, found: Token, rule: string): string {
  if (type.name === 'ID' || type.name === 'Name') return 'a name';
  if (type.name === 'STRING') return TEXT;
  // Where the file can end, another declaration can start; where an experiment can end, another line.
  if (type.name === 'EOF') return DECLARATION;
  if (type.name === '}' && !isEnd(found)) return rule === 'Block' ? BODY_LINE : STATEMENT;
  return `\`${type.name}\``;
}
