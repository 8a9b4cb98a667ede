/** Shows the `link` statement of a cable, or the setting, that an explanation names. */
import * as vscode from 'vscode';
import { findAbove } from '../history/find-above.ts';
import type { FromPanel } from '../messages.ts';
import { revealLine } from '../reveal-line.ts';
import type { Results } from '../runs/results.ts';
import type { RunController } from '../runs/run-controller.ts';
import { currentText, runTextUri } from '../runs/run-texts.ts';
import { resultsOfPoint } from './results-of-point.ts';

/** The line refers to the text that was run. If the file now has another statement there, that text opens instead. */
export async function revealLink(
  runs: Pick<RunController, 'find' | 'history'>,
  shown: Results,
  { axes, file, line }: Extract<FromPanel, { type: 'revealLink' }>,
): Promise<void> {
  const { results = shown } = await resultsOfPoint(runs, shown.uri, shown.experiment, axes);
  const view = results.view();
  const origin = view.report?.origin?.file;
  const source =
    results.source ?? (origin === undefined ? undefined : await findAbove(results.uri, origin)) ?? results.uri;
  if (file) return revealLine(vscode.Uri.joinPath(source, '..', file), line);
  const past = view.run === undefined ? undefined : await runs.history.find(view.run);
  if (!past) return revealLine(source, line);
  const stored = await vscode.workspace.openTextDocument(runTextUri(past.id, view.file));
  const [then, now] = [stored.getText(), await currentText(source)].map((text) => text?.split('\n')[line - 1]?.trim());
  return revealLine(then === now ? source : stored.uri, line);
}
