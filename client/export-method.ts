/** `Syncline: Export Method to PyTorch`: writes the method of an experiment as a Python file beside its source. */

import * as vscode from 'vscode';
import { EXPORT_REQUEST, type ExportAnswer, type ExportQuestion } from '../runtime/api/export-request.ts';
import { readTemplates, SUPPORT_PACKAGE } from '../runtime/base/files/python-templates.ts';
import { showQuickPick } from './ask-user.ts';
import type { SynclineLanguage } from './language-client.ts';
import { openUntitled } from './open-untitled.ts';
import { textColumn } from './panel/panel-column.ts';
import { isPlanned, planText } from './runs/plan-text.ts';
import { chooseExperiment, currentFile, uriArgument } from './runs/run-target.ts';
import { freeName } from './start/place-files.ts';
import { textOf } from './start/templates.ts';

const ADD_SCRIPT = 'Add Training Script';

/** Extensions can pass a file, the name of an experiment and the number of a point. It resolves with the Python file. */
export const registerExportMethod = (language: SynclineLanguage, extension: vscode.Uri): vscode.Disposable =>
  vscode.commands.registerCommand('syncline.exportMethod', async (file?: unknown, name?: unknown, point?: unknown) => {
    const uri = uriArgument(file) ?? currentFile();
    if (!uri) return say('open a Syncline file to export the method of an experiment');
    const planned = await planText(language, uri);
    if (!isPlanned(planned)) return say('this file has errors; fix them first');
    if (planned.planned.plan.experiments.length === 0) return say('this file has no experiment to export');
    const experiment = typeof name === 'string' ? name : await chooseExperiment(planned, 'export');
    if (experiment === undefined) return undefined;

    const folder = uri.scheme === 'untitled' ? undefined : vscode.Uri.joinPath(uri, '..');
    const target = folder && (await freeName(folder, 'method.py', '_'));
    const question: ExportQuestion = {
      uri: String(uri),
      experiment,
      method: nameOf(target) ?? 'method.py',
      templates: await readTemplates((template) => textOf(extension, packagedPath(template))),
    };
    let answer = await language.ask<ExportAnswer>(EXPORT_REQUEST, {
      ...question,
      ...(typeof point === 'number' && { point }),
    });
    if ('points' in answer) {
      const items = answer.points.map((label, index) => ({ label, index }));
      const picked = await showQuickPick(items, { placeHolder: 'Which point do you want to export?' });
      if (!picked) return undefined;
      answer = await language.ask<ExportAnswer>(EXPORT_REQUEST, { ...question, point: picked.index });
    }
    if ('problem' in answer) return say(answer.problem);
    if ('points' in answer) return say('the experiment has changed; export it again');

    const { document, viewColumn } = await show(answer.python, target, vscode.ViewColumn.Beside);
    const { script, notes } = answer;
    const differences = notes.length > 0 ? ' Its docstring lists the differences from the simulation.' : '';
    const message = `Exported ${experiment} to ${nameOf(target) ?? 'a new file'}.${differences}`;
    void vscode.window.showInformationMessage(message, ADD_SCRIPT).then(async (choice) => {
      if (choice === ADD_SCRIPT) await show(script, folder && (await freeName(folder, 'train.py', '_')), viewColumn);
    });
    return document.uri;
  });

const nameOf = (uri: vscode.Uri | undefined): string | undefined => uri?.path.split('/').at(-1);

function say(problem: string): undefined {
  const text = problem.replaceAll('`', '"').replace(/:\n- /, ': ').replaceAll('\n- ', '. ');
  void vscode.window.showWarningMessage(`${text[0].toUpperCase()}${text.slice(1)}.`);
  return undefined;
}

/** Without a target, in an unsaved editor. */
async function show(
  content: string,
  target: vscode.Uri | undefined,
  viewColumn?: vscode.ViewColumn,
): Promise<vscode.TextEditor> {
  if (target) await vscode.workspace.fs.writeFile(target, new TextEncoder().encode(content));
  const document = await (target ? vscode.workspace.openTextDocument(target) : openUntitled('python', content));
  return vscode.window.showTextDocument(document, { viewColumn: textColumn(viewColumn), preview: false });
}

/** Relative to `templates`. The package has the support modules only once, beside the server of PyTorch models. */
const packagedPath = (template: string): string =>
  template.startsWith(`${SUPPORT_PACKAGE}/`) ? `../dist/${template}` : `pytorch/${template}`;
