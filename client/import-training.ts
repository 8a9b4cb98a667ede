/**
 * `Syncline: Plan This Training`: opens a configuration, a script or a log of a training as an experiment, also from a
 * lens above it.
 */

import * as vscode from 'vscode';
import { LANGUAGE, type SynclineLanguage } from './language-client.ts';
import { openUntitled } from './open-untitled.ts';
import { textColumn } from './panel/panel-column.ts';
import { uriArgument } from './runs/run-target.ts';

const COMMAND = 'syncline.importTraining';
const FILES = { pattern: '**/*.{json,toml,sh,bash,slurm,sbatch,log,out,txt}' };
/** Words of which such files have one. The language server is only asked when the lens is clicked. */
const SIGNS =
  /"(num_hidden_layers|n_layers?|zero_optimization)"\s*:|tensor[-_]model[-_]parallel[-_]size|--micro-batch-size|elapsed time per iteration|(data_parallel_shard|tensor_parallel)_degree|device mesh with/;
/** Lines in which they are looked for. */
const FIRST_LINES = 2000;

export function registerImportTraining(language: Pick<SynclineLanguage, 'ask'>): vscode.Disposable {
  return vscode.Disposable.from(
    vscode.languages.registerCodeLensProvider(FILES, {
      provideCodeLenses(document) {
        if (!SIGNS.test(document.getText(new vscode.Range(0, 0, FIRST_LINES, 0)))) return [];
        const command = { title: 'Plan this training with Syncline', command: COMMAND, arguments: [document.uri] };
        return [new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), command)];
      },
    }),
    vscode.commands.registerCommand('syncline.importTraining', async (file?: unknown) => {
      const uri = uriArgument(file);
      const source = uri ? await vscode.workspace.openTextDocument(uri) : vscode.window.activeTextEditor?.document;
      const { text, problem = 'Open a training configuration, launch script or log first.' } = source
        ? await language.ask<{ readonly text?: string; readonly problem?: string }>('syncline/import', {
            name: source.uri.path.split('/').at(-1),
            text: source.getText(),
          })
        : {};
      if (text === undefined) return void vscode.window.showInformationMessage(problem);
      const document = await openUntitled(LANGUAGE, text);
      await vscode.window.showTextDocument(document, textColumn(vscode.ViewColumn.Beside));
      return document.uri;
    }),
  );
}
