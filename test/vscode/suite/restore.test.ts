import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { SynclineExports } from '../../../client/extension.ts';
import type { PanelState, ResultsView } from '../../../client/messages.ts';
import { until } from '../harness/until.ts';
import { activateExtension, openFile, SMALL } from './editing.ts';

describe('a panel restored from an earlier session', () => {
  let api: SynclineExports;
  /** The state that the page saves, for a run of another file. */
  let kept: PanelState;

  before(async () => {
    api = await activateExtension();
    const document = await openFile('earlier.syncline', SMALL);
    const view = await run(document);
    kept = JSON.parse(JSON.stringify({ version: 1, source: String(document.uri), view, hidden: [] }));
  });
  afterEach(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('shows the same results with their date, and no date after a run in the same panel', async () => {
    const document = await openFile('run-again.syncline', SMALL);
    await restore({ ...kept, source: String(document.uri) });
    const panels = () => vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs).filter(isPanel).length;
    const drawn = await until('the panel has drawn', () => api.drawn(document.uri, 'small'));
    assert.deepEqual(drawn, { type: 'drawn', state: 'done', nRows: 12, nCharts: 1 });
    assert.equal(api.view(document.uri, 'small')?.earlier, true);
    const before = panels();
    assert.equal((await run(document)).earlier, false);
    assert.equal(panels(), before);
    assert.equal(api.view(document.uri, 'small')?.earlier, false);
  });

  it('shows a run that the reload has ended as interrupted', async () => {
    const { uri } = await openFile('ended.syncline', SMALL);
    // With its id, the panel would soon find the finished run in the history.
    const { run: _, ...unrecorded } = kept.view;
    const view: ResultsView = { ...unrecorded, state: 'running', report: null };
    await restore({ ...kept, source: String(uri), view });
    const drawn = await until('the panel has drawn', () => api.drawn(uri, 'small'));
    assert.equal(drawn.state, 'interrupted');
  });

  it('is closed if its state cannot be read', async () => {
    const panel = await restore({ version: 99 });
    assert.throws(() => panel.webview, /disposed/);
  });

  async function restore(state: unknown): Promise<vscode.WebviewPanel> {
    const panel = vscode.window.createWebviewPanel('syncline.results', 'restored', vscode.ViewColumn.Two);
    await api.serializer.deserializeWebviewPanel(panel, state);
    return panel;
  }
});

function run({ uri }: vscode.TextDocument): Thenable<ResultsView> {
  return vscode.commands.executeCommand<ResultsView>('syncline.runExperiment', uri, 'small');
}

function isPanel({ input }: vscode.Tab): boolean {
  return input instanceof vscode.TabInputWebview && input.viewType.endsWith('syncline.results');
}
