/** Finds the file that stored results were computed from. */
import * as vscode from 'vscode';

/** Results name their file by its path from the working directory, which is usually a folder above them. */
export async function findAbove(results: vscode.Uri, file: string): Promise<vscode.Uri | undefined> {
  const folder = vscode.Uri.joinPath(results, '..');
  if (folder.path === results.path) return undefined;
  const candidate = vscode.Uri.joinPath(folder, file);
  return vscode.workspace.fs.stat(candidate).then(
    () => candidate,
    () => findAbove(folder, file),
  );
}
