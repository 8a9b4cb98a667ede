/**
 * Reports the syntax error of an imported file at its import. It is an error if the file uses a declaration that the
 * syntax error has made unreadable, and otherwise a warning, so that the experiments still run.
 */
import type { LangiumDocument, Lexer } from 'langium';
import type { Catalog } from '../runtime/api/descriptor.ts';
import type * as ast from './generated/ast.ts';
import { wantedBy } from './parser-messages.ts';
import { readErrorOf } from './read-errors.ts';
import type { SpottedIssue } from './semantics/context.ts';
import { exportsOf } from './semantics/names/visible-declarations.ts';
import { spanOfSpot } from './semantics/span.ts';
import { namesReadBy } from './semantics/unaffected-experiments.ts';
import { syntaxErrors } from './syntax/syntax-errors.ts';

export const IMPORTED_SYNTAX = 'import/syntax';

/** The error at the import replaces those at the uses of unreadable declarations. */
export function withBrokenImports(
  issues: readonly SpottedIssue[],
  document: LangiumDocument,
  lexer: Lexer,
  catalog: Catalog,
): readonly SpottedIssue[] {
  const text = document.textDocument.getText();
  const model = document.parseResult.value as ast.Model;
  const followUps = new Set<SpottedIssue>();
  const atImports = model.imports.flatMap((entry): readonly SpottedIssue[] => {
    const tree = entry.file?.ref;
    const imported = tree?.$document;
    if (!imported || imported === document || readErrorOf(tree)) return [];
    const { parserErrors, lexerErrors } = imported.parseResult;
    const [first] = parserErrors.length + lexerErrors.length > 0 ? syntaxErrors(imported, lexer, catalog, [0]) : [];
    if (!first) return [];
    const unreadable = unreadableNames(entry);
    const uses = issues.filter(({ code, spot }) => {
      const { start, end } = spanOfSpot(spot);
      const [name = ''] = /^\w+/.exec(text.slice(start, end)) ?? [];
      return (code === 'name/unknown' || code === 'import/broken') && unreadable.has(name);
    });
    for (const use of uses) followUps.add(use);
    const isUsed = model.declarations.some((one) => [...namesReadBy(one)].some((name) => unreadable.has(name)));
    const line = imported.textDocument.positionAt(first.start).line + 1;
    return [
      {
        code: IMPORTED_SYNTAX,
        severity: isUsed || uses.length > 0 ? 'error' : 'warning',
        message: `\`${entry.file?.$refText}\` has a syntax error on line ${line}: ${first.issue.message}`,
        hint: first.issue.hint ?? 'correct it in that file',
        spot: { node: entry, property: 'file' },
      },
    ];
  });
  return atImports.length > 0 ? [...atImports, ...issues.filter((issue) => !followUps.has(issue))] : issues;
}

/** The declarations of an imported file that have a syntax error or were skipped after one, and those that use them. */
export function unreadableNames(entry: ast.Import): ReadonlySet<string> {
  const imported = entry.file?.ref?.$document;
  if (!imported) return new Set();
  const { parseResult, textDocument } = imported;
  const text = textDocument.getText();
  const parsed = exportsOf(entry);
  // Where a declaration could begin, the one before it is complete.
  const errors = [
    ...parseResult.parserErrors.map(({ token, message }) =>
      token.startOffset >= 0 ? token.startOffset - Number(wantedBy(message) !== 'declaration') : text.length - 1,
    ),
    ...parseResult.lexerErrors.map(({ offset }) => offset),
  ];
  const heads = [...text.matchAll(HEAD)];
  const names = new Set(
    heads.flatMap(({ 1: first, 2: second, index }, i) => {
      const name = second || first;
      const end = heads[i + 1]?.index ?? text.length;
      const hasError = errors.some((offset) => index <= offset && offset < end);
      const isSkipped = errors.some((offset) => offset < index) && !parsed.some((one) => one.name === name);
      return first !== 'experiment' && (hasError || isSkipped) ? [name] : [];
    }),
  );
  // The set grows while it is read.
  for (const name of names) for (const user of parsed) if (namesReadBy(user).has(name)) names.add(user.name);
  const isImported = (name: string): boolean =>
    entry.names.length === 0 || entry.names.some(({ target }) => target?.$refText === name);
  return new Set([...names].filter(isImported));
}

/** The name of a declaration comes after its keyword, or in its place. */
const HEAD = /^(\w+)[ \t]*(\w*)/gm;
