/** Commands for getting started, which work without an open file. */
import * as vscode from 'vscode';
import { LANGUAGE } from '../language-client.ts';
import { uriArgument } from '../runs/run-target.ts';
import { compareOnTable } from './compare-on-table.ts';
import { offerTemplates } from './empty-file.ts';
import { newExperiment } from './new-experiment.ts';
import { openExample } from './open-example.ts';
import { openReference, type ReferencePage } from './open-reference.ts';

/** `pagesOf` returns the reference pages for the kinds of a file. */
export function registerStart(
  extensionUri: vscode.Uri,
  pagesOf: (uri: vscode.Uri | undefined) => Promise<readonly ReferencePage[]>,
): vscode.Disposable {
  const register = vscode.commands.registerCommand;
  return vscode.Disposable.from(
    register('syncline.newExperiment', (template?: unknown, into?: unknown) =>
      newExperiment(extensionUri, textArgument(template), uriArgument(into)),
    ),
    register('syncline.compareOptimizers', (given?: unknown) => {
      const table = uriArgument(given) ?? vscode.window.activeTextEditor?.document.uri;
      return table && compareOnTable(extensionUri, table);
    }),
    register('syncline.openExample', (name?: unknown) => openExample(extensionUri, textArgument(name))),
    register('syncline.openReference', (name?: unknown) => {
      void vscode.commands.executeCommand('setContext', 'syncline.hasReference', true);
      return openReference(pagesOf, textArgument(name));
    }),
    offerTemplates(),
    tellOfFiles(),
  );
}

/** Sets the context that completes the first step of the walkthrough when a file is opened. */
function tellOfFiles(): vscode.Disposable {
  const onOpen = ({ languageId }: vscode.TextDocument) => {
    if (languageId === LANGUAGE) void vscode.commands.executeCommand('setContext', 'syncline.hasFile', true);
  };
  for (const document of vscode.workspace.textDocuments) onOpen(document);
  return vscode.workspace.onDidOpenTextDocument(onOpen);
}

const textArgument = (argument: unknown): string | undefined => (typeof argument === 'string' ? argument : undefined);
