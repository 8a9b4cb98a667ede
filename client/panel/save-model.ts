/** Saves the final weights or the predictions of one training run as CSV. */
import * as vscode from 'vscode';
import type { ModelTable, ModelTableName } from '../../runtime/api/trained-model.ts';
import type { Results } from '../runs/results.ts';
import type { AskOfPoint, PlaceOfPoint } from './ask-of-point.ts';
import { dataFileName } from './file-name.ts';
import { MODEL_FORMATS, MODEL_PROMPT, modelCsv, rowAt, UNFINISHED_RUN } from './model-formats.ts';
import { choosePoint } from './save-point.ts';
import { askForFile, say, write } from './save-results.ts';

/** Arguments of the command; the user is asked for missing ones. */
export interface ModelToSave {
  readonly axes?: PlaceOfPoint;
  readonly table?: ModelTableName;
  readonly target?: vscode.Uri;
}

/** Returns the written file; `undefined` if the user cancelled, or the run has no such table. */
export async function saveModel(
  results: Results,
  ask: AskOfPoint,
  given: ModelToSave,
): Promise<vscode.Uri | undefined> {
  const choice = { placeHolder: MODEL_PROMPT, ignoreFocusOut: true };
  const table = given.table ?? (await vscode.window.showQuickPick(MODEL_FORMATS, choice))?.table;
  const axes = table && (given.axes ?? (await choosePoint(results)));
  if (!table || !axes) return undefined;
  const { uri, experiment } = results;
  const recorded = rowAt(results.view().report, axes);
  if (!recorded) return say(UNFINISHED_RUN);
  const answer = await vscode.window.withProgress(
    { location: vscode.ProgressLocation.Notification, title: `Repeating a run of ${experiment}`, cancellable: true },
    async (progress, token) => {
      let shown = 0;
      const found = await ask({ uri, experiment, axes, model: { table, recorded } }, token, ({ done }) => {
        progress.report({ message: `${done} %`, increment: Math.max(0, done - shown) });
        shown = Math.max(shown, done);
      });
      return token.isCancellationRequested ? undefined : found;
    },
  );
  if (!answer) return undefined;
  if ('problem' in answer) return say(withoutMarkup(`Nothing was saved: ${answer.problem}`));
  const model = JSON.parse(new TextDecoder().decode(answer.bytes)) as ModelTable;
  const name = dataFileName(`${experiment}-${table}`, 'csv');
  const file = given.target ?? (await askForFile(results, name, { CSV: ['csv'] }));
  const notes = model.notes.map((note) => ` Note: ${note}.`).join('');
  return write(new TextEncoder().encode(modelCsv(model)), file, withoutMarkup(notes));
}

/** Notifications show backticks as they are, and would turn a class such as `[a](b)` into a link. */
const withoutMarkup = (text: string): string => text.replaceAll('`', '').replaceAll('](', '] (');
