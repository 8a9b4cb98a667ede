/** The commands that open one point for the panel, from its stored curves or by a replay, and that explain it. */

import * as vscode from 'vscode';
import type { ExplanationProgress } from '../../runtime/api/explanation.ts';
import type { PointAnswer, PointDetails, PointQuestion, Replay } from '../../runtime/api/point-details.ts';
import type { RunController } from '../runs/run-controller.ts';
import type { AskOfPoint, PlaceOfPoint } from './ask-of-point.ts';
import { recordsOf } from './records-of.ts';
import { resultsOfPoint } from './results-of-point.ts';
import { storedPoint } from './stored-point.ts';

export const DETAILS_COMMAND = '_syncline.lookAtPoint';
export const CHANGES_COMMAND = '_syncline.applyChange';
export const EXPLAIN_COMMAND = '_syncline.explainPoint';

/** Not in the command palette; the panel passes the axis values of a row. `onOpenPoint` is called with them first. */
export function registerPointDetails(
  runs: Pick<RunController, 'find' | 'history'>,
  ask: AskOfPoint,
  onOpenPoint: (uri: vscode.Uri, experiment: string, axes: PlaceOfPoint, replay?: Replay) => void,
): vscode.Disposable {
  const details = vscode.commands.registerCommand(
    DETAILS_COMMAND,
    async (
      uri: vscode.Uri,
      experiment: string,
      axes: PlaceOfPoint,
      replay?: Replay,
      token?: vscode.CancellationToken,
    ): Promise<PointDetails> => {
      onOpenPoint(uri, experiment, axes, replay);
      const { results, axes: own } = await resultsOfPoint(runs, uri, experiment, axes);
      const records = results && !replay && (await recordsOf(results, runs.history));
      const stored = records && storedPoint(records, results.experiment, own, results.running?.());
      if (stored) return stored;
      return detailsIn(await ask({ uri, experiment, axes, replay: replay ?? 'ifQuick' }, token));
    },
  );
  const explain = vscode.commands.registerCommand(
    EXPLAIN_COMMAND,
    async (
      uri: vscode.Uri,
      experiment: string,
      axes: PlaceOfPoint,
      token?: vscode.CancellationToken,
      onProgress?: (progress: ExplanationProgress) => void,
      options?: Pick<PointQuestion, 'replay' | 'rivalSets'>,
    ): Promise<PointDetails> =>
      detailsIn(await ask({ uri, experiment, axes, explains: 'withNetwork', ...options }, token, onProgress)),
  );
  return vscode.Disposable.from(details, explain);
}

const detailsIn = (answer: PointAnswer): PointDetails =>
  'problem' in answer
    ? { kind: 'problem', message: answer.problem }
    : JSON.parse(new TextDecoder().decode(answer.bytes));
