/** Offers to write the best values of the last search, as a quick fix on its lines in the editor. */

import * as vscode from 'vscode';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import type { AxisValue } from '../../runtime/api/run.ts';
import { foundValuesOf } from '../../runtime/api/write-request.ts';
import { formatQuantity } from '../../runtime/base/units/format.ts';
import { LANGUAGE, type SynclineLanguage } from '../language-client.ts';
import type { RunController } from '../runs/run-controller.ts';
import { editsFor, workspaceEdit } from './write-choice.ts';

export function offerBestValues(
  language: Pick<SynclineLanguage, 'ask'>,
  runs: Pick<RunController, 'results'>,
): vscode.Disposable {
  async function provideCodeActions(
    document: vscode.TextDocument,
    { start }: vscode.Range,
  ): Promise<vscode.CodeAction[]> {
    const actions: vscode.CodeAction[] = [];
    for (const { uri, experiment, view } of runs.results()) {
      const { report } = view();
      const found = report && String(uri) === String(document.uri) && foundValuesOf(report);
      if (!found) continue;
      const edits = await editsFor(language, document, experiment, { found });
      if (!edits.some(({ range }) => hasLine(range, start.line))) continue;
      const what = found.searches ? ` of all ${found.searches.length} searches` : `: ${print(found.values, report)}`;
      const action = new vscode.CodeAction(`Write the best values${what}`, vscode.CodeActionKind.QuickFix);
      action.edit = workspaceEdit(document.uri, edits);
      actions.push(action);
    }
    return actions;
  }
  const providedCodeActionKinds = [vscode.CodeActionKind.QuickFix];
  return vscode.languages.registerCodeActionsProvider(LANGUAGE, { provideCodeActions }, { providedCodeActionKinds });
}

/** The range of a removed line ends at the start of the next. */
const hasLine = ({ start, end }: vscode.Range, line: number): boolean =>
  start.line <= line && line <= end.line - (end.character === 0 ? 1 : 0);

function print(values: Readonly<Record<string, AxisValue>>, { axes }: ExperimentReport): string {
  const unitOf = (name: string): string => axes.find((axis) => axis.name === name)?.unit ?? '';
  return Object.entries(values)
    .map(([name, value]) => `${name} = ${typeof value === 'number' ? formatQuantity(value, unitOf(name)) : value}`)
    .join(', ');
}
