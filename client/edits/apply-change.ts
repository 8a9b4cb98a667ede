/**
 * The command behind the links and the *Apply* buttons of a training's explanation.
 *
 * An edit is offered only if the edited text plans the training that was measured, and if every other point that it
 * changes had the same value. The file may have been edited since the run, if it still has the training, with any
 * number for the changed setting.
 */
import * as vscode from 'vscode';
import type { ChangeOffer } from '../../runtime/api/change-request.ts';
import type { Place } from '../../runtime/api/plan.ts';
import { sourceFileOf } from '../history/find-above.ts';
import type { SynclineLanguage } from '../language-client.ts';
import type { ChangesMessage } from '../messages.ts';
import { answerChanges, refuseChanges } from '../panel/answer-changes.ts';
import { CHANGES_COMMAND } from '../panel/point-details.ts';
import { resultsOfPoint } from '../panel/results-of-point.ts';
import { revealLink } from '../panel/reveal-link.ts';
import { revealRange } from '../reveal-line.ts';
import { isPlanned, planText, requestOf } from '../runs/plan-text.ts';
import type { RunController } from '../runs/run-controller.ts';
import { textEdits, workspaceEdit } from './write-choice.ts';

/** Not in the command palette. */
export function registerApplyChange(language: SynclineLanguage, runs: RunController): vscode.Disposable {
  async function answer(uri: vscode.Uri, name: string, message: ChangesMessage): Promise<readonly ChangeOffer[]> {
    const shown = runs.find(uri, name);
    const { results, axes } = await resultsOfPoint(runs, uri, name, message.axes);
    if (!shown || !results) return refuseChanges(message, 'These results are no longer available.');
    const source = await sourceFileOf(results);
    if (source === results.uri && results.view().from)
      return refuseChanges(message, 'The file that was run was not found.');
    const document = await vscode.workspace.openTextDocument(source);
    const { experiment } = results;
    const isStored = String(uri) !== String(source);
    const { run, report, changed, state, isQuick } = results.view();

    async function rerun(): Promise<void> {
      const file = await planText(language, source);
      // The panel of a stored run stays as it is, so the panel of the new run gets its charts.
      const baseline =
        isStored && report ? { run, report: { charts: report.charts, otherCurves: report.otherCurves } } : undefined;
      if (isPlanned(file)) await runs.run({ ...requestOf(file, experiment, 'panel'), baseline });
    }

    return answerChanges(
      { ...message, axes },
      {
        uri: String(source),
        experiment,
        isCurrent: !isStored && state === 'done' && !changed && !isQuick,
        text: () => document.getText(),
        ask: (request, question) => language.ask(request, question),
        reveal(found) {
          if (found)
            return revealRange(
              found.file ? vscode.Uri.joinPath(source, '..', found.file) : source,
              selectionOf(found.place),
            );
          const [{ source: line }] = message.changes;
          if (line) return revealLink(runs, shown, { axes: message.axes, ...line });
          return void vscode.window.showInformationMessage(`${experiment} has an error, or no longer has this point.`);
        },
        edit: (edits) => editInView(document, textEdits(document, edits)),
        run: () => void rerun(),
      },
    );
  }

  return vscode.commands.registerCommand(CHANGES_COMMAND, (uri: vscode.Uri, name: string, message: ChangesMessage) =>
    answer(uri, name, message).catch((error: Error) => refuseChanges(message, `No edit is possible: ${error.message}`)),
  );
}

/** A place of several lines gets only the cursor. */
const selectionOf = ({ startLine, startCharacter, endLine, endCharacter }: Place): vscode.Range =>
  new vscode.Range(startLine, startCharacter, startLine, endLine === startLine ? endCharacter : startCharacter);

/** The editor gets the focus, so that *Undo* applies to the edit. */
export async function editInView(document: vscode.TextDocument, edits: readonly vscode.TextEdit[]): Promise<boolean> {
  if (!(await vscode.workspace.applyEdit(workspaceEdit(document.uri, edits)))) return false;
  const [{ range, newText }] = edits;
  const end = document.positionAt(document.offsetAt(range.start) + newText.length);
  // The next key would replace a selected block.
  await revealRange(document.uri, end.line > range.start.line ? new vscode.Range(end, end) : range.with({ end }));
  return true;
}
