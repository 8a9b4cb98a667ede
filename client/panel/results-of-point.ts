/** Finds the results that have a point. In a comparison, they belong to one of its runs. */
import * as vscode from 'vscode';
import { runOfPoint } from '../history/compared-runs.ts';
import type { Results } from '../runs/results.ts';
import type { RunController } from '../runs/run-controller.ts';
import type { PlaceOfPoint } from './ask-of-point.ts';

/** Also returns the axis values that the point has in these results. */
export async function resultsOfPoint(
  runs: Pick<RunController, 'find' | 'history'>,
  uri: vscode.Uri,
  experiment: string,
  axes: PlaceOfPoint,
): Promise<{ readonly results?: Results; readonly axes: PlaceOfPoint }> {
  const results = runs.find(uri, experiment);
  if (!results?.compared) return { results, axes };
  const found = runOfPoint(results.compared, axes);
  const past = found && (await runs.history.find(found.run.id));
  if (!past) return { axes };
  const view = {
    ...results.view(),
    experiment: past.experiment,
    file: past.file,
    run: past.id,
    report: found.run.report,
  };
  const source = vscode.Uri.parse(past.source);
  return { results: { uri, source, experiment: past.experiment, view: () => view }, axes: found.axes };
}
