/** Opens a text that has no file. */
import * as vscode from 'vscode';

/**
 * VS Code reuses the names of discarded texts. Until it has deleted the backup of such a text, it opens that backup
 * instead of `content`.
 */
export async function openUntitled(language: string, content: string): Promise<vscode.TextDocument> {
  const document = await vscode.workspace.openTextDocument({ language, content });
  if (document.getText() !== content) {
    const edit = new vscode.WorkspaceEdit();
    edit.replace(document.uri, new vscode.Range(0, 0, document.lineCount, 0), content);
    if (!(await vscode.workspace.applyEdit(edit))) throw new Error('the editor did not accept the new text');
  }
  return document;
}
