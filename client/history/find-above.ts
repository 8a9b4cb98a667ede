/** Finds the file that stored results were computed from. */
import * as vscode from 'vscode';
import type { Results } from '../runs/results.ts';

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

/** The address of the results themselves if their file is not found. */
export async function sourceFileOf({
  uri,
  source,
  view,
}: Pick<Results, 'uri' | 'source' | 'view'>): Promise<vscode.Uri> {
  const file = view().report?.origin?.file;
  return source ?? (file === undefined ? undefined : await findAbove(uri, file)) ?? uri;
}
