import assert from 'node:assert/strict';
import { readdirSync, rmSync } from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import type { SynclineExports } from '../../../client/extension.ts';
import type { ResultsView } from '../../../client/messages.ts';
import { endlessSweep } from '../harness/endless-sweep.ts';
import { until } from '../harness/until.ts';
import { activateExtension, openFile, replace, SMALL } from './editing.ts';

const LONG = endlessSweep(64);

describe('running', () => {
  let api: SynclineExports;

  before(async () => {
    api = await activateExtension();
  });
  afterEach(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('a lens above the experiment runs it, and the panel draws its points and claims', async () => {
    const document = await openFile('lens.syncline', SMALL);
    const lens = await until('there is a lens', async () => {
      const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(
        'vscode.executeCodeLensProvider',
        document.uri,
        10,
      );
      return lenses.find(({ command }) => command?.command === 'syncline.runExperiment');
    });
    const line = document.positionAt(document.getText().indexOf('experiment small')).line;
    assert.equal(lens.range.start.line, line);
    assert.match(lens.command!.title, /run/i);
    const answer = await vscode.commands.executeCommand(lens.command!.command, ...lens.command!.arguments!);
    // VS Code would copy the results into its window.
    assert.equal(answer, undefined);
    const { state, report } = api.view(document.uri, 'small')!;
    assert.deepEqual([state, report?.rows.length, report?.failures], ['done', 12, []]);
    assert.deepEqual(
      report?.expectations.map(({ passed }) => passed),
      [true, true],
    );
    const drawn = await until('the panel has drawn the end', () => {
      const last = api.drawn(document.uri, 'small');
      return last?.state === 'done' && last;
    });
    assert.deepEqual(drawn, { type: 'drawn', state: 'done', nRows: 12, nCharts: 1 });
  });

  it('the lens can be switched off', async () => {
    const document = await openFile('no-lens.syncline', SMALL);
    const nLenses = async () =>
      (await vscode.commands.executeCommand<unknown[]>('vscode.executeCodeLensProvider', document.uri)).length;
    const settings = vscode.workspace.getConfiguration('syncline');
    await until('there is a lens', async () => (await nLenses()) > 0);
    await settings.update('codeLens.enabled', false, vscode.ConfigurationTarget.Global);
    await until('there is none', async () => (await nLenses()) === 0);
    await settings.update('codeLens.enabled', undefined, vscode.ConfigurationTarget.Global);
    await until('it is back', async () => (await nLenses()) > 0);
  });

  it('finished points are stored in the folder of the setting', async () => {
    const folder = path.join(vscode.workspace.workspaceFolders![0].uri.fsPath, 'kept');
    const settings = vscode.workspace.getConfiguration('syncline.cache');
    await settings.update('folder', folder, vscode.ConfigurationTarget.Global);
    try {
      await run(await openFile('kept.syncline', SMALL), 'small');
      assert.deepEqual(readdirSync(folder), ['points-1']);
    } finally {
      await settings.update('folder', undefined, vscode.ConfigurationTarget.Global);
      rmSync(folder, { recursive: true, force: true });
    }
  });

  it('runs unsaved text', async () => {
    const document = await openFile('unsaved.syncline', SMALL);
    await replace(document, '1 MiB by', '64 KiB by');
    await replace(document, ' where size >= 1 MiB', '');
    assert.ok(document.isDirty);
    assert.equal((await run(document, 'small')).report?.rows.length, 4);
    await vscode.commands.executeCommand('workbench.action.files.revert');
  });

  it('a file with errors is not run', async () => {
    const document = await openFile('errors.syncline', SMALL.replace('torus(4', 'toruss(4'));
    assert.equal(await run(document, 'small'), undefined);
    assert.equal(api.drawn(document.uri, 'small'), undefined);
  });

  it('an error stops only its own experiment', async () => {
    const wrong = 'experiment wrong {\n  allreduce 1 MiB on h100(1) using nothing\n}\n';
    const document = await openFile('one-error.syncline', `${SMALL}\n${wrong}`);
    assert.equal((await run(document, 'small')).state, 'done');
    assert.equal(await run(document, 'wrong'), undefined);
  });

  it('a run of ten thousand points is cancelled when the command returns', async () => {
    const document = await openFile('many.syncline', endlessSweep(10_000));
    const running = run(document, 'long');
    await until(
      'hundreds of points have finished',
      () => (api.view(document.uri, 'long')?.report?.progress.done ?? 0) > 500,
    );
    await vscode.commands.executeCommand('syncline.cancelRun', document.uri, 'long');
    assert.equal(api.view(document.uri, 'long')?.state, 'cancelled');
    const { state, report } = await running;
    assert.equal(state, 'cancelled');
    assert.ok(report && report.rows.length < 10_000);
    await until('the panel says so', () => api.drawn(document.uri, 'long')?.state === 'cancelled');
  });

  it('an edited claim applies to a running run, which keeps its finished points when it is cancelled', async () => {
    const document = await openFile('typed.syncline', LONG);
    const running = run(document, 'long');
    await until('some points are drawn', () => (api.drawn(document.uri, 'long')?.nRows ?? 0) > 0);
    await replace(document, 'loss <= 1', 'loss > 1');
    const view = () => api.view(document.uri, 'long');
    await until('it applies', () => view()?.report?.expectations[0].text === 'loss > 1');
    assert.deepEqual([view()?.state, view()?.changed], ['running', undefined]);
    await vscode.commands.executeCommand('syncline.cancelRun', document.uri, 'long');
    const { state, report } = await running;
    assert.deepEqual([state, report?.expectations[0].text], ['cancelled', 'loss > 1']);
    assert.ok(report && report.rows.length > 0 && report.rows.length < 64);
    await until('the panel says so, with all points that had finished', () => {
      const last = api.drawn(document.uri, 'long');
      return last?.state === 'cancelled' && last.nRows === report.rows.length;
    });
    await vscode.commands.executeCommand('workbench.action.files.revert');
  });

  it('a second run cancels and replaces the first', async () => {
    const document = await openFile('again.syncline', LONG);
    const first = run(document, 'long');
    await until('the first run draws', () => (api.drawn(document.uri, 'long')?.nRows ?? 0) > 0);
    const second = run(document, 'long');
    assert.equal((await first).state, 'cancelled');
    await vscode.commands.executeCommand('syncline.cancelRun', document.uri, 'long');
    assert.equal((await second).state, 'cancelled');
  });
});

function run(document: vscode.TextDocument, experiment: string): Thenable<ResultsView> {
  return vscode.commands.executeCommand<ResultsView>('syncline.runExperiment', document.uri, experiment);
}
