/** Finds the experiment on which the table of runs opens. */
import * as vscode from 'vscode';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import { groupOf } from '../../runtime/host/runs/run-rows.ts';
import type { RunController } from '../runs/run-controller.ts';
import { currentFile } from '../runs/run-target.ts';

/**
 * The `group` of the first of these that has a stored run: the active results, the experiment at the cursor, the current
 * file, and the project.
 */
export async function currentExperiment(runs: RunController): Promise<string | undefined> {
  const panel = runs.active();
  const uri = panel?.source ?? panel?.uri ?? currentFile();
  const all = (await runs.history.list()).filter(({ state }) => state !== 'damaged');
  const ofFile = all.filter(({ source }) => String(vscode.Uri.parse(source)) === String(uri));
  const hasSeveral = ofFile.some(({ experiment }) => experiment !== ofFile[0].experiment);
  const name = panel?.experiment ?? (uri && hasSeveral ? await nameAtCursor(uri) : undefined);
  const run: PastRun | undefined = ofFile.find(({ experiment }) => experiment === name) ?? ofFile[0] ?? all[0];
  return run && groupOf(run);
}

async function nameAtCursor(uri: vscode.Uri): Promise<string | undefined> {
  const editor = vscode.window.visibleTextEditors.find(({ document }) => String(document.uri) === String(uri));
  const line = editor?.selection.active.line ?? -1;
  const symbols = await vscode.commands.executeCommand<vscode.DocumentSymbol[] | undefined>(
    'vscode.executeDocumentSymbolProvider',
    uri,
  );
  return symbols?.find(({ range }) => range.start.line <= line && line <= range.end.line)?.name;
}
