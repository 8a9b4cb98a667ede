import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { SynclineExports } from '../../../client/extension.ts';
import { until } from '../harness/until.ts';
import { activateExtension, openFile, SMALL } from './editing.ts';

describe('status bar', () => {
  let api: SynclineExports;

  before(async () => {
    api = await activateExtension();
  });
  afterEach(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('shows a failed claim as an error, and a click opens the results, also if their panel was closed', async () => {
    const { uri } = await openFile('status-click.syncline', SMALL.replace('efficiency <= 1', 'efficiency > 1'));
    await vscode.commands.executeCommand('syncline.runExperiment', uri, 'small');
    assert.deepEqual(api.status(), { text: '$(error) small: 1/2 claims hold', isError: true });
    await until('the panel has drawn', () => api.drawn(uri, 'small'));
    await vscode.window.tabGroups.close(
      vscode.window.tabGroups.all
        .flatMap(({ tabs }) => tabs)
        .filter(({ input }) => input instanceof vscode.TabInputWebview),
    );
    await until('it is closed', () => api.drawn(uri, 'small') === undefined);
    await vscode.commands.executeCommand('_syncline.showStatus');
    const drawn = await until('the panel has drawn again', () => api.drawn(uri, 'small'));
    assert.equal(drawn.nRows, 12);
  });

  it('shows the number of claims that hold, and is hidden when the file is closed', async () => {
    const { uri } = await openFile('status-closed.syncline', SMALL);
    await vscode.commands.executeCommand('syncline.runExperiment', uri, 'small');
    assert.deepEqual(api.status(), { text: '$(pass) small: 2/2 claims hold', isError: false });
    await vscode.window.showTextDocument(uri);
    await vscode.commands.executeCommand('workbench.action.closeActiveEditor');
    await until('it says nothing', () => api.status() === undefined);
  });
});
