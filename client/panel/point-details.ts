/** The command that opens one point for the panel: from its stored curves, or by a replay. */
import * as vscode from 'vscode';
import type { PointDetails, Replay } from '../../runtime/api/point-details.ts';
import type { RunController } from '../runs/run-controller.ts';
import type { AskOfPoint, PlaceOfPoint } from './ask-of-point.ts';
import { recordsOf } from './records-of.ts';
import { resultsOfPoint } from './results-of-point.ts';
import { storedPoint } from './stored-point.ts';

export const DETAILS_COMMAND = '_syncline.lookAtPoint';

/** Not in the command palette; the panel passes the axis values of a row. `onOpenPoint` is called with them first. */
export function registerPointDetails(
  runs: Pick<RunController, 'find' | 'history'>,
  ask: AskOfPoint,
  onOpenPoint: (uri: vscode.Uri, experiment: string, axes: PlaceOfPoint, replay?: Replay) => void,
): vscode.Disposable {
  return vscode.commands.registerCommand(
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
      const answer = await ask({ uri, experiment, axes, replay: replay ?? 'ifQuick' }, token);
      if ('problem' in answer) return { kind: 'problem', message: answer.problem };
      return JSON.parse(new TextDecoder().decode(answer.bytes)) as PointDetails;
    },
  );
}
