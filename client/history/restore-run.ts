/** Brings back the texts of a run, as one edit that can be undone. */
import * as vscode from 'vscode';
import { type PastRun, textsOf } from '../../runtime/host/runs/past-run.ts';
import type { ProjectRuns } from '../platform.ts';
import { currentText } from '../runs/run-texts.ts';

export async function restoreRun(run: PastRun, projects: ProjectRuns | undefined): Promise<void> {
  if (run.isReal) return void vscode.window.showInformationMessage('This run was made by train.py, and has no texts.');
  if (run.text === '') return void vscode.window.showInformationMessage('This run is damaged, and has no texts.');
  const source = vscode.Uri.parse(run.source);
  const edit = new vscode.WorkspaceEdit();
  const restored: vscode.Uri[] = [];
  const refused: string[] = [];
  for (const [path, text] of textsOf(run)) {
    const uri = path === run.file ? source : vscode.Uri.joinPath(source, '..', path);
    // Only this user has written the storage of the extension.
    const isAllowed =
      projects?.isRestorable(run.id, uri) ?? (uri === source || vscode.workspace.getWorkspaceFolder(uri));
    if (!isAllowed) {
      refused.push(path);
      continue;
    }
    const now = await currentText(uri);
    if (now === text) continue;
    if (now === undefined) edit.createFile(uri);
    edit.replace(uri, new vscode.Range(0, 0, now?.length ?? 0, now?.length ?? 0), text);
    restored.push(uri);
  }
  if (restored.length > 0) {
    if (!(await vscode.workspace.applyEdit(edit)))
      return void vscode.window.showErrorMessage('The files of the run could not be restored.');
    await vscode.window.showTextDocument(restored[0], { viewColumn: vscode.ViewColumn.One });
  }
  const names = restored.map((uri) => vscode.workspace.asRelativePath(uri)).join(', ');
  const hashed = (run.inputs ?? []).map(({ path }) => path).filter((path) => !textsOf(run).has(path));
  const sentences = [
    names ? `Restored ${names}. Save to keep this, or undo it.` : 'No file was changed.',
    refused.length > 0 && `Not restored, because they are hidden or outside of the project: ${refused.join(', ')}.`,
    hashed.length > 0 && `The run has no copy of ${hashed.join(', ')}.`,
    run.seed !== undefined && `It was run with --seed ${run.seed}.`,
  ];
  void vscode.window.showInformationMessage(sentences.filter(Boolean).join(' '));
}
