/**
 * Reports the syntax error of an imported file at its import. It is an error if the file uses a declaration that the
 * syntax error has made unreadable, and otherwise a warning, so that the experiments still run.
 */
import type { LangiumDocument, Lexer } from 'langium';
import type { Catalog } from '../runtime/api/descriptor.ts';
import type * as ast from './generated/ast.ts';
import { readErrorOf } from './read-errors.ts';
import type { SpottedIssue } from './semantics/context.ts';
import { exportsOf } from './semantics/names/visible-declarations.ts';
import { spanOfSpot } from './semantics/span.ts';
import { namesReadBy } from './semantics/unaffected-experiments.ts';
import { brokenNames } from './syntax/broken-names.ts';
import { syntaxErrors } from './syntax/syntax-errors.ts';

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
    const unreadable = unreadableNames(entry, lexer);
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
        code: 'import/syntax',
        severity: isUsed || uses.length > 0 ? 'error' : 'warning',
        message: `\`${entry.file?.$refText}\` has a syntax error on line ${line}: ${first.issue.message}`,
        hint: first.issue.hint ?? 'correct it in that file',
        spot: { node: entry, property: 'file' },
        unreadable: [...unreadable],
      },
    ];
  });
  return atImports.length > 0 ? [...atImports, ...issues.filter((issue) => !followUps.has(issue))] : issues;
}

/** The declarations of an imported file that have a syntax error or were skipped after one, and those that use them. */
function unreadableNames(entry: ast.Import, lexer: Lexer): ReadonlySet<string> {
  const imported = entry.file?.ref?.$document;
  if (!imported) return new Set();
  const parsed = exportsOf(entry);
  const names = new Set(brokenNames(imported, lexer));
  // The set grows while it is read.
  for (const name of names) for (const user of parsed) if (namesReadBy(user).has(name)) names.add(user.name);
  const isImported = (name: string): boolean =>
    entry.names.length === 0 || entry.names.some(({ target }) => target?.$refText === name);
  return new Set([...names].filter(isImported));
}
