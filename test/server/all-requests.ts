/** Every request that an editor sends about a place of the open file while somebody types, and the rules that each answer obeys. */
import assert from 'node:assert/strict';
import type {
  CodeAction,
  CompletionItem,
  CompletionList,
  DocumentSymbol,
  FoldingRange,
  InlayHint,
  TextEdit,
} from 'vscode-languageserver';
import type { MemoryEditor } from './memory-editor.ts';

type Position = ReturnType<MemoryEditor['positionAt']>;
type Range = { readonly start: Position; readonly end: Position };

export async function requestAll(editor: MemoryEditor, offset: number): Promise<void> {
  const lines = editor.text().split(/\r\n|\r|\n/);
  const position = editor.positionAt(offset);
  const range = { start: { line: 0, character: 0 }, end: editor.positionAt(editor.text().length) };
  const here = { start: position, end: position };
  const options = { tabSize: 2, insertSpaces: true };
  const { request } = editor;

  const assertInside = ({ start, end }: Range, what: string): void => {
    const isBefore = start.line < end.line || (start.line === end.line && start.character <= end.character);
    const isIn = ({ line, character }: Position): boolean => character >= 0 && character <= (lines[line]?.length ?? -1);
    assert.ok(
      isBefore && isIn(start) && isIn(end),
      `${what}: ${JSON.stringify({ start, end })} is outside of the text`,
    );
  };

  const completion = await request<CompletionItem[] | CompletionList | null>('textDocument/completion', { position });
  for (const item of Array.isArray(completion) ? completion : (completion?.items ?? [])) {
    assert.ok(
      typeof item.label === 'string' && item.label.trim() !== '',
      `an item without a label: ${JSON.stringify(item)}`,
    );
    assert.ok(item.labelDetails?.description, `${item.label} has no description`);
    if (item.textEdit && 'range' in item.textEdit) assertInside(item.textEdit.range, item.label);
  }
  await request('textDocument/hover', { position });
  await request('textDocument/signatureHelp', { position });
  await request('textDocument/definition', { position });
  await request('textDocument/references', { position, context: { includeDeclaration: true } });
  await request('textDocument/documentHighlight', { position });
  await request('textDocument/selectionRange', { positions: [position] });
  await request('textDocument/semanticTokens/full');
  const folds = await request<FoldingRange[] | null>('textDocument/foldingRange');
  for (const fold of folds ?? []) assert.ok(fold.endLine < lines.length, 'a fold behind the end');
  const symbols = await request<DocumentSymbol[] | null>('textDocument/documentSymbol');
  for (const symbol of symbols ?? []) {
    assert.ok(symbol.name !== '' && typeof symbol.name === 'string', 'a symbol without a name');
    assertInside(symbol.range, symbol.name);
  }
  const hints = await request<InlayHint[] | null>('textDocument/inlayHint', { range });
  for (const hint of hints ?? []) assertInside({ start: hint.position, end: hint.position }, `the hint ${hint.label}`);
  await request('textDocument/codeLens');
  await request('textDocument/documentLink');
  await request('textDocument/prepareRename', { position }).catch((error) =>
    assert.match(error.message, /cannot be renamed: /),
  );
  const diagnostics = editor.diagnostics();
  const actions = await request<CodeAction[] | null>('textDocument/codeAction', {
    range: here,
    context: { diagnostics },
  });
  for (const { title } of actions ?? []) assert.ok(title !== '', 'an action without a title');
  for (const edit of (await request<TextEdit[] | null>('textDocument/formatting', { options })) ?? [])
    assertInside(edit.range, 'formatting');
  await request('textDocument/onTypeFormatting', { position, ch: editor.text()[offset - 1] ?? '\n', options });
}
