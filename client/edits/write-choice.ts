/**
 * Writes chart options, a number of seeds or the best values of a search to the source, as an edit that can be undone. The language server
 * makes the edit.
 */
import * as vscode from 'vscode';
import { type OffsetEdit, WRITE_REQUEST, type WriteQuestion, type Written } from '../../runtime/api/write-request.ts';
import type { SynclineLanguage } from '../language-client.ts';
import { revealLine } from '../reveal-line.ts';

type Language = Pick<SynclineLanguage, 'ask'>;

/** Empty if the lines are missing or have a syntax error. */
export async function editsFor(
  language: Language,
  document: vscode.TextDocument,
  experiment: string,
  written: Written,
): Promise<readonly vscode.TextEdit[]> {
  const { version } = document;
  const question: WriteQuestion = { uri: String(document.uri), text: document.getText(), experiment, written };
  const edits = await language.ask<readonly OffsetEdit[]>(WRITE_REQUEST, question);
  if (document.version !== version) return editsFor(language, document, experiment, written);
  return textEdits(document, edits);
}

export function textEdits(document: vscode.TextDocument, edits: readonly OffsetEdit[]): readonly vscode.TextEdit[] {
  return edits.map(({ start, end, text }) =>
    vscode.TextEdit.replace(new vscode.Range(document.positionAt(start), document.positionAt(end)), text),
  );
}

export function workspaceEdit(uri: vscode.Uri, edits: readonly vscode.TextEdit[]): vscode.WorkspaceEdit {
  const edit = new vscode.WorkspaceEdit();
  edit.set(uri, edits);
  return edit;
}

/** Returns whether the text was changed. */
export async function writeChoice(
  language: Language,
  uri: vscode.Uri,
  experiment: string,
  written: Written,
): Promise<boolean> {
  const document = await vscode.workspace.openTextDocument(uri);
  const edits = await editsFor(language, document, experiment, written);
  if (edits.length === 0) {
    const missing = 'found' in written ? 'no `search` lines' : 'no such chart';
    const problem = 'repeat' in written ? 'is not in the file' : `has ${missing}`;
    void vscode.window.showWarningMessage(`${experiment} ${problem} any more, or it has a syntax error.`);
    return false;
  }
  if (!(await vscode.workspace.applyEdit(workspaceEdit(uri, edits)))) return false;
  const [{ range }] = edits;
  if ('found' in written) {
    await revealLine(uri, range.start.line + 1);
    return true;
  }
  // The focus stays in the panel.
  const shown = vscode.window.visibleTextEditors.find((editor) => editor.document === document);
  shown?.revealRange(range, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  return true;
}
