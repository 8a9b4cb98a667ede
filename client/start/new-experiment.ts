/**
 * `Syncline: New Experiment`, also in "New File...": creates a file from a template. It is saved in the open folder,
 * because it can refer to other files there; without a folder it is an untitled document.
 */

import * as vscode from 'vscode';
import { showQuickPick } from '../ask-user.ts';
import { LANGUAGE } from '../language-client.ts';
import { openUntitled } from '../open-untitled.ts';
import { textColumn } from '../panel/panel-column.ts';
import { chooseTable, compareOnTable } from './compare-on-table.ts';
import { placeFiles } from './place-files.ts';
import { TABLE_TEMPLATE } from './table-experiment.ts';
import { TEMPLATES, type Template, textOf } from './templates.ts';

/** `into` is an empty document to fill; by default a new one is created. Returns the opened document. */
export async function newExperiment(
  extensionUri: vscode.Uri,
  name?: string,
  into?: vscode.Uri,
): Promise<vscode.Uri | undefined> {
  const template = TEMPLATES.find((candidate) => candidate.name === name) ?? (await chooseTemplate());
  if (!template) return undefined;
  if (template.name === TABLE_TEMPLATE && name !== TABLE_TEMPLATE) {
    const table = await chooseTable();
    if (table !== 'sample') return table && compareOnTable(extensionUri, table);
  }
  // Completes a step of the walkthrough.
  void vscode.commands.executeCommand('setContext', `syncline.usedTemplate.${template.name}`, true);
  // The lens of an empty file stays visible for a moment after a paste.
  if (into && (await vscode.workspace.openTextDocument(into)).getText().trim() === '')
    return fill(extensionUri, template, into);
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri ?? (await folderFor(template));
  if (!folder) {
    if (template.files.length > 1) return undefined;
    const content = await textOf(extensionUri, template.files[0]);
    return open(await openUntitled(LANGUAGE, content));
  }
  const files = template.files.map((file) => ({ name: file, from: fileOf(extensionUri, file) }));
  return open(await vscode.workspace.openTextDocument(await placeFiles(folder, files)));
}

async function chooseTemplate(): Promise<Template | undefined> {
  const items = TEMPLATES.map((template) => ({
    label: template.title,
    description: template.name,
    detail: template.detail,
    template,
  }));
  const options = {
    title: 'New Experiment',
    placeHolder: 'What do you want to find out?',
    matchOnDescription: true,
    matchOnDetail: true,
  };
  return (await showQuickPick(items, options))?.template;
}

/** Asks for a folder if the template has data files. */
async function folderFor({ files }: Template): Promise<vscode.Uri | undefined> {
  if (files.length === 1) return undefined;
  const options = { canSelectFiles: false, canSelectFolders: true, openLabel: 'Create Here' };
  return (await vscode.window.showOpenDialog(options))?.[0];
}

async function fill(extensionUri: vscode.Uri, { files }: Template, uri: vscode.Uri): Promise<vscode.Uri> {
  const document = await vscode.workspace.openTextDocument(uri);
  const whole = new vscode.Range(0, 0, document.lineCount, 0);
  const edit = new vscode.WorkspaceEdit();
  edit.replace(uri, whole, await textOf(extensionUri, files[0]));
  const [, ...data] = files;
  for (const file of uri.scheme === 'untitled' ? [] : data) {
    const contents = await vscode.workspace.fs.readFile(fileOf(extensionUri, file));
    edit.createFile(vscode.Uri.joinPath(uri, '..', file), { ignoreIfExists: true, contents });
  }
  await vscode.workspace.applyEdit(edit);
  return open(document);
}

const fileOf = (extensionUri: vscode.Uri, file: string): vscode.Uri =>
  vscode.Uri.joinPath(extensionUri, 'templates', file);

async function open(document: vscode.TextDocument): Promise<vscode.Uri> {
  await vscode.window.showTextDocument(document, { preview: false, viewColumn: textColumn() });
  return document.uri;
}
