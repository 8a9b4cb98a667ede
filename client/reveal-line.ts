/**
 * Shows a line of the source in the editor that has the file open, otherwise in the first column. `line` counts from 1.
 */
import * as vscode from 'vscode';

export const revealLine = (uri: vscode.Uri, line: number): Promise<void> =>
  revealRange(uri, new vscode.Range(line - 1, 0, line - 1, 0));

export async function revealRange(uri: vscode.Uri, range: vscode.Range): Promise<void> {
  const open = vscode.window.visibleTextEditors.find(({ document }) => String(document.uri) === String(uri));
  await vscode.window.showTextDocument(uri, {
    selection: range,
    viewColumn: open?.viewColumn ?? vscode.ViewColumn.One,
  });
}
