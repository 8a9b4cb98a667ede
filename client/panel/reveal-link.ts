/** Shows the `link` statement of a cable that an explanation names. */
import * as vscode from 'vscode';
import { baseName } from '../base-name.ts';
import { followLine } from '../edits/follow-line.ts';
import { sourceFileOf } from '../history/find-above.ts';
import type { FromPanel } from '../messages.ts';
import { revealLine } from '../reveal-line.ts';
import type { Results } from '../runs/results.ts';
import type { RunController } from '../runs/run-controller.ts';
import { currentText, runTextUri } from '../runs/run-texts.ts';
import { resultsOfPoint } from './results-of-point.ts';

/** The line refers to the text that was run. If the file no longer has it, that text opens instead. */
export async function revealLink(
  runs: Pick<RunController, 'find' | 'history' | 'sourcesOf'>,
  shown: Results,
  { axes, file, line }: Omit<Extract<FromPanel, { type: 'revealLink' }>, 'type'>,
): Promise<void> {
  const { results = shown } = await resultsOfPoint(runs, shown.uri, shown.experiment, axes);
  const source = await sourceFileOf(results);
  const uri = file ? vscode.Uri.joinPath(source, '..', file) : source;
  const sources = await runs.sourcesOf(results);
  const ranText = file ? sources?.inputs?.find(({ path }) => path === file)?.text : sources?.text;
  if (ranText === undefined) return revealLine(uri, line);
  const moved = followLine(ranText, (await currentText(uri)) ?? '', line);
  if (moved !== undefined) return revealLine(uri, moved);
  const { run = '' } = results.view();
  return revealLine(runTextUri(file ? `${run}/${file}` : run, baseName(uri.path)), line);
}
