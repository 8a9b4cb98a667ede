import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import * as vscode from 'vscode';
import type { SynclineExports } from '../../../client/extension.ts';
import { until } from '../harness/until.ts';
import { activateExtension, openFile, replace, SMALL } from './editing.ts';

describe('files that other programs change', () => {
  let api: SynclineExports;
  before(async () => {
    api = await activateExtension();
  });
  after(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  const uriOf = (name: string) => vscode.Uri.joinPath(vscode.workspace.workspaceFolders![0].uri, name);
  const errorsOf = (uri: vscode.Uri) => vscode.languages.getDiagnostics(uri).length;

  it('have current problems and tests without being opened', async () => {
    const uri = uriOf('elsewhere.syncline');
    const items = () => api.tests.controller.items;
    writeFileSync(uri.fsPath, SMALL.replace('torus(', 'toruss('));
    await until('the mistake is reported', () => errorsOf(uri) === 1);
    await until('the file has a test', () => items().get(String(uri)));
    writeFileSync(uri.fsPath, SMALL);
    await until('the mistake is gone', () => errorsOf(uri) === 0);
    await api.tests.controller.resolveHandler?.(items().get(String(uri)));
    const names = () => [...(items().get(String(uri))?.children ?? [])].map(([, { label }]) => label);
    assert.deepEqual(names(), ['small']);
    writeFileSync(uri.fsPath, SMALL.replace('experiment small', 'experiment large'));
    await until('the test has the new name', () => names()[0] === 'large');
    writeFileSync(uri.fsPath, SMALL.replace('torus(', 'toruss('));
    await until('the mistake is reported again', () => errorsOf(uri) === 1);
    rmSync(uri.fsPath);
    await until('neither is left', () => errorsOf(uri) === 0 && items().get(String(uri)) === undefined);
  });

  it('have no problems in the older side of a comparison', async () => {
    const text = `import "./shared-with-live.syncline"\n${SMALL}`;
    writeFileSync(uriOf('shared-with-live.syncline').fsPath, 'let one = 1\n');
    const document = await openFile('compared.syncline', text);
    await vscode.commands.executeCommand('syncline.runExperiment', document.uri, 'small');
    await replace(document, '16 GB/s', '8 GB/s');
    await until('the results are old', () => api.view(document.uri, 'small')?.changed);
    const then = vscode.Uri.from({
      scheme: 'syncline-run',
      path: '/compared.syncline',
      query: api.view(document.uri, 'small')?.run ?? '',
    });
    await vscode.commands.executeCommand('vscode.diff', then, document.uri);
    assert.equal((await vscode.workspace.openTextDocument(then)).languageId, 'syncline');
    await vscode.commands.executeCommand('vscode.executeDocumentSymbolProvider', then);
    // The server has checked the older side before it ends the second of two later checks.
    await replace(document, 'torus(', 'toruss(');
    await until('a later mistake is reported', () => errorsOf(document.uri) > 0);
    await replace(document, 'toruss(', 'torus(');
    await until('the later mistake is gone', () => errorsOf(document.uri) === 0);
    assert.deepEqual(vscode.languages.getDiagnostics(then), []);
  });
});
