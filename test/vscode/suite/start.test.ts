import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { until } from '../harness/until.ts';
import { activateExtension, openFile } from './editing.ts';

const { executeCommand: call } = vscode.commands;

describe('new files', () => {
  before(activateExtension);
  after(() => call('workbench.action.closeAllEditors'));

  const nErrors = (uri: vscode.Uri) => vscode.languages.getDiagnostics(uri).length;
  const nameOf = (uri: vscode.Uri | undefined) => uri?.path.split('/').at(-1);

  it('a new experiment is a new file in the folder, without errors', async () => {
    const first = await call<vscode.Uri>('syncline.newExperiment', 'benchmark-log');
    assert.equal(nameOf(first), 'benchmark-log.syncline');
    assert.equal(String(vscode.window.activeTextEditor?.document.uri), String(first));
    // The log that the file names is in the same folder.
    await vscode.workspace.fs.stat(vscode.Uri.joinPath(first, '../nccl-tests.txt'));
    const lenses = await until('it can be run', async () => {
      const found = await call<vscode.CodeLens[]>('vscode.executeCodeLensProvider', first);
      return found.length > 1 && found;
    });
    assert.ok(lenses.some(({ command }) => command?.title.includes('12 points')));
    assert.equal(nErrors(first), 0);
    assert.equal(nameOf(await call('syncline.newExperiment', 'benchmark-log')), 'benchmark-log-2.syncline');
  });

  it('does not replace the text of a document that is no longer empty', async () => {
    const content = 'let pasted = 1';
    const document = await openFile('pasted.syncline', content);
    const created = await call<vscode.Uri>('syncline.newExperiment', 'own-network', document.uri);
    assert.equal(document.getText(), content);
    assert.equal(nameOf(created), 'own-network.syncline');
  });

  it('an empty file offers templates, and inserts the chosen one', async () => {
    const document = await openFile('empty.syncline', '\n');
    const lenses = await call<vscode.CodeLens[]>('vscode.executeCodeLensProvider', document.uri);
    const titles = lenses.map(({ command }) => command?.title);
    assert.deepEqual(titles, [
      'Compare all-reduces',
      'Train on a network',
      'Plan a training',
      'More templates',
      'Open an example',
    ]);
    const { command, arguments: args = [] } = lenses[2].command!;
    await call(command, ...args);
    assert.match(document.getText(), /^\/\*\*[\s\S]*\nexperiment plan /);
  });

  it('an example is copied into the folder, with the files that it uses', async () => {
    const uri = await call<vscode.Uri>('syncline.openExample', 'own-machine');
    assert.equal(nameOf(uri), 'own-machine-2.syncline', 'the folder has the first one');
    assert.ok((await vscode.workspace.openTextDocument(uri)).getText().includes('"./networks/topo.txt"'));
  });

  it('a reference page opens by its name', async () => {
    const uri = await call<vscode.Uri>('syncline.openReference', 'topology/torus');
    assert.equal(uri.path, '/topology/torus.md');
    const page = await vscode.workspace.openTextDocument(uri);
    assert.match(page.getText(), /^# torus\n/);
  });
});
