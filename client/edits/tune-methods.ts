/** The command behind the button and the code action **Tune each method**. */
import * as vscode from 'vscode';
import { TUNE_COMMAND, type TuningOffer } from '../../runtime/api/tuning-request.ts';
import type { SynclineLanguage } from '../language-client.ts';
import type { TuneMessage } from '../messages.ts';
import { answerTuning, refuseTuning } from '../panel/answer-tuning.ts';
import type { RunController } from '../runs/run-controller.ts';
import { editInView } from './apply-change.ts';
import { textEdits } from './write-choice.ts';

/** Not in the command palette. The panel passes an action, and shows a refusal itself. */
export function registerTuneMethods(language: SynclineLanguage, runs: RunController): vscode.Disposable {
  async function answer(uri: vscode.Uri, experiment: string, action: TuneMessage['action']): Promise<TuningOffer> {
    const document = await vscode.workspace.openTextDocument(uri);
    return answerTuning(action, {
      uri: String(uri),
      experiment,
      text: () => document.getText(),
      ask: (request, question) => language.ask(request, question),
      edit: (edits) => editInView(document, textEdits(document, edits)),
      run(name) {
        const results = runs.find(uri, name);
        if (results?.view().state === 'running' && !results.view().changed) runs.show(results);
        else void vscode.commands.executeCommand('syncline.runExperiment', uri, name);
      },
    });
  }

  return vscode.commands.registerCommand(
    TUNE_COMMAND,
    async (uri: string, name: string, action?: TuneMessage['action']) => {
      const offer = await answer(vscode.Uri.parse(uri), name, action ?? 'apply').catch((error: Error) =>
        refuseTuning(`No edit is possible: ${error.message}`),
      );
      if (!action && !offer.experiment) void vscode.window.showInformationMessage(offer.note.replaceAll('`', ''));
      return offer;
    },
  );
}
