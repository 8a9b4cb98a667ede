/**
 * Code actions: quick fixes from diagnostics and from the syntax tree, `source.fixAll` for fixes that are certain,
 * refactorings of the selection, tests of methods, and `source.organizeImports`. Every fix is tried before it is offered.
 */
import { Cancellation, type LangiumDocument, TextDocument } from 'langium';
import type { CodeActionProvider } from 'langium/lsp';
import {
  type CodeAction,
  CodeActionKind,
  type CodeActionParams,
  type Diagnostic,
  type Range,
  TextEdit,
} from 'vscode-languageserver';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { Fix } from '../../../runtime/api/issue.ts';
import type { Catalogs } from '../../catalogs.ts';
import type { TryFixes } from '../../fixes/editor-trial.ts';
import type { DiagnosticData } from '../../validator.ts';
import { addTestActions } from '../add-test/actions.ts';
import type { TestWriter } from '../add-test/write-test.ts';
import type { AskClient } from '../client-abilities.ts';
import { NETWORK_COMMAND } from '../code-lens.ts';
import type { QuickFix } from './code-actions-edits.ts';
import { quickFixesFor } from './code-actions-from-tree.ts';
import { suppressionFixes } from './code-actions-suppress.ts';
import { conversions } from './convert-quantity.ts';
import { copiesOfMethod } from './copy-method.ts';
import { extractions } from './extract.ts';
import { organizeImports } from './organize-imports.ts';

/** A client command that starts a rename at a position. */
export const RENAME_COMMAND = '_syncline.renameAt';

export class SynclineCodeActionProvider implements CodeActionProvider {
  private readonly catalogs: Catalogs;
  private readonly client: AskClient;
  private readonly working: TryFixes;
  private readonly testWriter: TestWriter;

  constructor(catalogs: Catalogs, client: AskClient, working: TryFixes, testWriter: TestWriter) {
    this.testWriter = testWriter;
    this.working = working;
    this.catalogs = catalogs;
    this.client = client;
  }

  async getCodeActions(
    document: LangiumDocument,
    { context, range }: CodeActionParams,
    token = Cancellation.CancellationToken.None,
  ): Promise<CodeAction[]> {
    const { only, diagnostics } = context;
    const wants = (kind: string) => only?.some((wanted) => kind === wanted || kind.startsWith(`${wanted}.`));
    // These read the tree, which can change while fixes are tried.
    const others = [
      ...(!only || wants(CodeActionKind.RefactorExtract) ? this.extracts(document, range) : []),
      ...(!only || wants(CodeActionKind.RefactorRewrite) ? rewrites(document, range, this.catalogs(document)) : []),
      ...(wants(CodeActionKind.SourceOrganizeImports) ? organize(document) : []),
    ];
    const [fixes, all, tests] = await Promise.all([
      !only || wants(CodeActionKind.QuickFix) ? this.quickFixes(document, diagnostics, token) : [],
      wants(CodeActionKind.SourceFixAll) ? fixAll(document, this.working) : [],
      !only || wants(CodeActionKind.Refactor)
        ? addTestActions(document, { range, context }, this.client(), this.testWriter, token)
        : [],
    ]);
    return [...fixes, ...all, ...others, ...tests];
  }

  /** The name is a suggestion; editors with the rename command ask for another one. */
  private extracts(document: LangiumDocument, range: Range): CodeAction[] {
    const canRename = this.client().commands?.includes(RENAME_COMMAND) ?? false;
    return extractions(document, range, this.catalogs(document)).map(({ title, edits, name: { line, character } }) => ({
      title,
      kind: CodeActionKind.RefactorExtract,
      ...editing(document, edits),
      ...(canRename && {
        command: { title: 'Rename', command: RENAME_COMMAND, arguments: [document.uri.toString(), line, character] },
      }),
    }));
  }

  private async quickFixes(
    document: LangiumDocument,
    diagnostics: readonly Diagnostic[],
    token: Cancellation.CancellationToken,
  ): Promise<CodeAction[]> {
    const actions = diagnostics.map(async (diagnostic) => {
      const found = [...carriedFixes(diagnostic), ...quickFixesFor(diagnostic, document, this.catalogs(document))];
      const silence = suppressionFixes(diagnostic, document);
      const fixes = await this.working(document, diagnostic, distinctFixes(found, document), token);
      return [
        ...this.playing(document, diagnostic),
        ...[...fixes.filter(hasNewTitle), ...silence].map(({ title, edits }, index) => ({
          title,
          kind: CodeActionKind.QuickFix,
          diagnostics: [diagnostic],
          isPreferred: index === 0 && fixes[0]?.isCertain === true,
          ...editing(document, edits),
        })),
      ];
    });
    return (await Promise.all(actions)).flat();
  }

  /** Opens the drawing of the network at the step that makes an algorithm wrong. */
  private playing(document: LangiumDocument, diagnostic: Diagnostic): CodeAction[] {
    if (diagnostic.code !== 'algorithm/incorrect' || !this.client().commands?.includes(NETWORK_COMMAND)) return [];
    const title = 'Show the wrong step in the network';
    const place = [document.uri.toString(), diagnostic.range.start.line, true];
    const command = { title, command: NETWORK_COMMAND, arguments: place };
    return [{ title, kind: CodeActionKind.QuickFix, diagnostics: [diagnostic], command }];
  }
}

const editing = ({ uri }: LangiumDocument, edits: readonly TextEdit[]): Pick<CodeAction, 'edit'> => ({
  edit: { changes: { [uri.toString()]: [...edits] } },
});

function rewrites(document: LangiumDocument, range: Range, catalog: Catalog): CodeAction[] {
  return [...conversions(document, range), ...copiesOfMethod(document, range, catalog)].map(({ title, edits }) => ({
    title,
    kind: CodeActionKind.RefactorRewrite,
    ...editing(document, edits),
  }));
}

function organize(document: LangiumDocument): CodeAction[] {
  const edits = organizeImports(document);
  if (edits.length === 0) return [];
  return [{ title: 'Organize imports', kind: CodeActionKind.SourceOrganizeImports, ...editing(document, edits) }];
}

/** A diagnostic can carry the fix that also follows from its hint. */
function distinctFixes(fixes: readonly QuickFix[], { textDocument }: LangiumDocument): QuickFix[] {
  if (fixes.length < 2) return [...fixes];
  const results = fixes.map(({ edits }) => TextDocument.applyEdits(textDocument, [...edits]));
  return fixes.filter((_, index) => results.indexOf(results[index]) === index);
}

const hasNewTitle = (fix: QuickFix, index: number, all: readonly QuickFix[]): boolean =>
  all.findIndex(({ title }) => title === fix.title) === index;

const fixesOf = ({ data }: Diagnostic): readonly Fix[] => ((data ?? {}) as Partial<DiagnosticData>).fixes ?? [];

function carriedFixes(diagnostic: Diagnostic): QuickFix[] {
  const { range, code, relatedInformation = [] } = diagnostic;
  // An unknown name is reported once, and replaced at all its uses unless the fix declares it.
  const length = range.end.character - range.start.character;
  const otherUses = (code === 'name/unknown' ? relatedInformation : []).map(({ location }) => {
    const { start } = location.range;
    return { start, end: { ...start, character: start.character + length } };
  });
  return fixesOf(diagnostic).map(({ replacement, ...fix }) => ({
    ...fix,
    edits: [range, ...(/^(let|state) /.test(replacement) ? [] : otherUses)].map((use) =>
      TextEdit.replace(use, replacement),
    ),
  }));
}

/**
 * Applies fixes that are certain, one per line, because later errors of a line may follow from the first. Guesses and
 * removals are left out.
 */
async function fixAll(document: LangiumDocument, working: TryFixes): Promise<CodeAction[]> {
  let lastLine = -1;
  const certain = inOrder(document.diagnostics ?? []).filter((diagnostic) => {
    const { start, end } = diagnostic.range;
    const isFirst = start.line > lastLine;
    lastLine = Math.max(lastLine, end.line);
    const [fix, ...others] = fixesOf(diagnostic);
    return isFirst && others.length === 0 && fix?.isCertain === true;
  });
  const tried = await Promise.all(certain.map((diagnostic) => working(document, diagnostic, carriedFixes(diagnostic))));
  const fixed = certain.filter((_, i) => tried[i].length > 0);
  if (fixed.length === 0) return [];
  const edits = fixed.flatMap((diagnostic) => carriedFixes(diagnostic).flatMap(({ edits }) => edits));
  return [
    {
      title: 'Fix all errors that have an unambiguous fix',
      kind: CodeActionKind.SourceFixAll,
      diagnostics: fixed,
      ...editing(document, edits),
    },
  ];
}

function inOrder(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return [...diagnostics].sort(
    ({ range: { start: a } }, { range: { start: b } }) => a.line - b.line || a.character - b.character,
  );
}
