/** `Syncline: Export Algorithm Box to LaTeX`: opens the body at the cursor, or a chosen one, as pseudocode for a paper. */

import * as vscode from 'vscode';
import { ALGORITHM_BOX_REQUEST, type AlgorithmBoxAnswer } from '../runtime/api/algorithm-box-request.ts';
import { showQuickPick } from './ask-user.ts';
import type { SynclineLanguage } from './language-client.ts';
import { openUntitled } from './open-untitled.ts';
import { textColumn } from './panel/panel-column.ts';
import { currentFile, uriArgument } from './runs/run-target.ts';

export const registerExportAlgorithmBox = (language: SynclineLanguage): vscode.Disposable =>
  vscode.commands.registerCommand('syncline.exportAlgorithmBox', async (file?: unknown) => {
    const uri = (uriArgument(file) ?? currentFile())?.toString();
    if (!uri) return void vscode.window.showInformationMessage('Open a Syncline file to export one of its methods.');
    const editor = vscode.window.visibleTextEditors.find(({ document }) => String(document.uri) === uri);
    const boxes = await language.ask<AlgorithmBoxAnswer>(ALGORITHM_BOX_REQUEST, {
      uri,
      line: editor?.selection.active.line,
    });
    if (!boxes) return void vscode.window.showWarningMessage('This file has errors; fix them first.');
    if (boxes.length === 0)
      return void vscode.window.showInformationMessage(
        'This file has no method with a body. The light bulb on a built-in method copies its text into the file.',
      );
    const items = boxes.map(({ name, latex }) => ({ label: name, latex }));
    const picked = items.length === 1 ? items[0] : await showQuickPick(items, { placeHolder: 'Which method?' });
    if (!picked) return undefined;
    const document = await openUntitled('latex', picked.latex);
    await vscode.window.showTextDocument(document, textColumn(vscode.ViewColumn.Beside));
    return document.uri;
  });
