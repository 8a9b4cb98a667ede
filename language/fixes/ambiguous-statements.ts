/**
 * Finds statements with a sign that is valid here, but has another meaning in Python: `^`, `//` and `3 %`. Fixing their
 * other Python spellings would remove the last error from a wrong formula, so those fixes are only suggestions.
 *
 * In a topology, an algorithm or a function, `r ^ d` has this effect on the whole declaration. A `^` is always a power
 * if its base is a number, as in `d = 2 ^ k`, or is declared as a real number, and so is `g ^ 2` in a method.
 */
import type { TextDocument } from 'langium';
import type { Diagnostic } from 'vscode-languageserver';
import { GIVEN_NAMES } from '../../runtime/bodies/methods/given-names.ts';
import type { Span } from '../semantics/span.ts';
import { declarationSpan } from '../syntax/first-words.ts';
import { LEXEME } from '../syntax/lexemes.ts';
import { type LooseStatement, looseStatements } from '../syntax/loose-statements.ts';
import { hidesCode, isInNetworkCode } from '../syntax/python-habits.ts';
import { readDivisor } from '../syntax/read-divisor.ts';
import type { DiagnosticData } from '../validator.ts';

export interface AmbiguousStatement extends Span {
  /** What the user must check. */
  readonly caveat: string;
}

const CARET = 'note that `^` is a power, and the exclusive or is `xor`';
const SLASHES = 'note that `//` begins a comment, and integer division is `div`';
const PERCENT = 'note that `%` after a number is a percentage';

/** Turns the safe fixes of spellings in ambiguous statements into suggestions, and adds the reason to their hints. */
export function withAmbiguousFixes(diagnostics: readonly Diagnostic[], document: TextDocument): readonly Diagnostic[] {
  const candidates = new Set(diagnostics.filter((diagnostic) => isSafeSpellingFix(diagnostic, document)));
  if (candidates.size === 0) return diagnostics;
  const text = document.getText();
  const offsets = [...candidates].map(({ range }) => document.offsetAt(range.start));
  const [start] = declarationSpan(text, Math.min(...offsets));
  const [, end] = declarationSpan(text, Math.max(...offsets));
  const statements = ambiguousStatements(text, start, end);
  return diagnostics.map((diagnostic) => {
    const span = { start: document.offsetAt(diagnostic.range.start), end: document.offsetAt(diagnostic.range.end) };
    const statement = candidates.has(diagnostic) && statements.find((one) => overlaps(one, span));
    if (!statement) return diagnostic;
    const data = diagnostic.data as DiagnosticData;
    const hint = data.hint ? `${data.hint}; ${statement.caveat}` : statement.caveat;
    const fixes = data.fixes.map(({ isCertain, ...fix }) =>
      isCertain ? { ...fix, isLikely: true, isAmbiguous: true } : fix,
    );
    return { ...diagnostic, message: `${diagnostic.message}; ${statement.caveat}`, data: { ...data, hint, fixes } };
  });
}

/** Units, and characters such as `≤`, do not suggest that a statement comes from Python. */
function isSafeSpellingFix({ code, data, range }: Diagnostic, document: TextDocument): boolean {
  const isSafe = (data as DiagnosticData | undefined)?.fixes?.[0]?.isCertain === true;
  return isSafe && !String(code).startsWith('unit/') && /^[ -~]/.test(document.getText(range));
}

export const overlaps = (a: Span, b: Span): boolean => a.start < b.end && b.start < a.end;

export function ambiguousStatements(text: string, start = 0, end = text.length): AmbiguousStatement[] {
  const statements = looseStatements(text, start, end);
  const declarations = declarationsWithPartners(statements, text);
  return statements.flatMap((statement) => {
    const isNearCaret = declarations.some((declaration) => overlaps(declaration, statement));
    const caveat = isNearCaret ? CARET : caveatOf(statement, text);
    return caveat ? [{ start: statement.start, end: statement.end, caveat }] : [];
  });
}

/** Where ranks are computed, a Python spelling anywhere in the declaration suggests that `r ^ d` is not a power. */
function declarationsWithPartners(statements: readonly LooseStatement[], text: string): Span[] {
  const declarations: Span[] = [];
  for (const statement of statements.filter((one) => mayComputePartner(one, text))) {
    if (statement.start < (declarations.at(-1)?.end ?? 0)) continue;
    const [start, end] = declarationSpan(text, statement.start);
    declarations.push({ start, end });
  }
  return declarations.filter(({ end }) => isInNetworkCode(text, end - 1));
}

const has = ({ tokens }: LooseStatement, sign: string): boolean => tokens.some(({ text }) => text === sign);

/** The positions of the signs `^` whose base may be an integer variable, unlike in `2 ^ k` and `beta ^ t`. */
const caretsAfterIntegers = ({ tokens, start }: LooseStatement, text: string): number[] =>
  tokens.flatMap((base, i) =>
    tokens[i + 1]?.text === '^' && !/^\d/.test(base.text) && !isDeclaredAsReal(base.text, text, start) ? [i + 1] : [],
  );

/** `r ^ 1` and `r ^ d`, but not the usual powers `v ^ 2` and `v ^ 0.5`. */
const mayComputePartner = (statement: LooseStatement, text: string): boolean =>
  caretsAfterIntegers(statement, text).some((i) => !/^(?:2|-|\d+\..*)$/.test(statement.tokens[i + 1]?.text));

/** Only a method has vectors, whose squares and roots are no exclusive or. */
function mayBeExclusiveOr(statement: LooseStatement, text: string): boolean {
  if (has(statement, 'xor') || caretsAfterIntegers(statement, text).length === 0) return false;
  const [start] = declarationSpan(text, statement.start);
  const isInMethod = /^\s*(?:optimizer|problem|compressor|aggregator|attack|schedule)\b/.test(text.slice(start));
  return !isInMethod || has(statement, '**') || mayComputePartner(statement, text);
}

/** An exclusive or needs integers. The declaration may not parse, so its text is searched. */
function isDeclaredAsReal(name: string, text: string, offset: number): boolean {
  if (!/^\w+$/.test(name)) return false;
  const code = text.slice(...declarationSpan(text, offset)).replace(LEXEME, '');
  const asReal = `\\s*:\\s*(?:real|positive|fraction)\\b|(?:\\s*:\\s*\\w+)?\\s*=\\s*\\d+(?:\\.\\d|e-)`;
  return new RegExp(`\\b${name}(?:${asReal})`).test(code);
}

function caveatOf(statement: LooseStatement, text: string): string | undefined {
  if (mayBeExclusiveOr(statement, text)) return CARET;
  for (const comment of statement.comments.filter((one) => one.text.startsWith('//'))) {
    const rest = comment.text.slice(2);
    // A comment that hides a closing bracket can only be a division, but the hidden text may be ambiguous.
    const caveat = hidesCode(rest) ? ambiguousStatements(rest)[0]?.caveat : mayBeDivisor(rest, text) && SLASHES;
    if (caveat) return caveat;
  }
  const { tokens } = statement;
  const hasRemainder = tokens.some((token, i) => /^\d.*%$/.test(token.text) && mayFollowRemainder(tokens[i + 1]?.text));
  return hasRemainder ? PERCENT : undefined;
}

const mayFollowRemainder = (word = ''): boolean =>
  /^[-+(\w]/.test(word) && !/^(?:and|or|if|then|else|for|in|by|every|within|where|significantly|log)$/.test(word);

/** Text of Python declares nothing, so any word of its code may be a number. `// decay` is no divisor without such a word. */
function mayBeDivisor(comment: string, text: string): boolean {
  const isGiven = (name: string): boolean =>
    name === 'n' || Object.values(GIVEN_NAMES).some((names) => names.some((given) => given.name === name));
  const isInScope = (name: string): boolean =>
    isGiven(name) || name.includes('_') || new RegExp(`\\b${name}\\b`).test(text.replace(LEXEME, ''));
  return Boolean(readDivisor(comment, (name, isCalled) => (isCalled || isInScope(name) ? Number.NaN : undefined)));
}
