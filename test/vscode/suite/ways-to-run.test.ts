import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { SynclineExports } from '../../../client/extension.ts';
import type { ResultsView } from '../../../client/messages.ts';
import { endlessSweep } from '../harness/endless-sweep.ts';
import { until } from '../harness/until.ts';
import { activateExtension, openFile, SMALL } from './editing.ts';

/** `small`, and `second`, whose last claim fails at every point. */
const TWO = `${SMALL}\n${SMALL.slice(SMALL.indexOf('experiment')).replace('small', 'second').replace('<= 1', '> 1')}`;

describe('ways to run', () => {
  let api: SynclineExports;

  before(async () => {
    api = await activateExtension();
  });
  afterEach(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('all experiments of a file, one after the other, with a summary in the status bar', async () => {
    const { uri } = await openFile('all.syncline', TWO);
    const views = await vscode.commands.executeCommand<ResultsView[]>('syncline.runAll', uri);
    assert.deepEqual(
      views.map(({ experiment, state }) => [experiment, state]),
      [
        ['small', 'done'],
        ['second', 'done'],
      ],
    );
    assert.deepEqual(api.status(), { text: '$(error) all.syncline: 3/4 claims hold in 2 experiments', isError: true });
  });

  it('a quick run has fewer points, and the panel shows that', async () => {
    const many = SMALL.replace('torus(4, 4', 'torus(16, 16').replace(
      '32 KiB .. 1 MiB by *2',
      '32 KiB .. 64 MiB by 32 KiB',
    );
    const { uri } = await openFile('quick.syncline', many);
    const view = await vscode.commands.executeCommand<ResultsView>('syncline.runQuick', uri, 'small');
    assert.match(view.note ?? '', /^quick run, \d+ of 2048 values of `size`/);
    assert.ok(view.report && view.report.rows.length > 0 && view.report.rows.length < 2048);
  });

  it('F5 runs the experiment at the cursor', async () => {
    const { uri, positionAt, getText } = await openFile('debug.syncline', TWO);
    const at = positionAt(getText().indexOf('experiment second') + 30);
    vscode.window.activeTextEditor!.selection = new vscode.Selection(at, at);
    await vscode.commands.executeCommand('workbench.action.debug.start');
    await until('it has run', () => api.view(uri, 'second')?.state === 'done');
    assert.equal(vscode.debug.activeDebugSession, undefined);
  });
});

describe('test explorer', () => {
  let api: SynclineExports;
  const token = new vscode.CancellationTokenSource().token;

  before(async () => {
    api = await activateExtension();
  });
  afterEach(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  const itemsOf = (items: vscode.TestItemCollection) => [...items].map(([, item]) => item);

  async function fileItem({ uri }: vscode.TextDocument): Promise<vscode.TestItem> {
    return until('the file is read', () => {
      const item = api.tests.controller.items.get(String(uri));
      return item && item.children.size > 0 && item;
    });
  }

  it('lists the experiments and claims of an open file, with their lines', async () => {
    const document = await openFile('tests.syncline', TWO);
    const experiments = itemsOf((await fileItem(document)).children);
    assert.deepEqual(
      experiments.map(({ label }) => label),
      ['small', 'second'],
    );
    const claims = itemsOf(experiments[1].children);
    assert.deepEqual(
      claims.map(({ label, range }) => [label, document.lineAt(range!.start.line).text.trim()]),
      [
        ['speedup[alg: multitree] >= 1 where size >= 1 MiB', 'expect speedup[alg: multitree] >= 1 where size >= 1 MiB'],
        ['efficiency > 1', 'expect efficiency > 1'],
      ],
    );
  });

  it('runs the experiment of a claim without a panel, with a link to its worst point', async () => {
    const document = await openFile('tests-run.syncline', TWO);
    const second = itemsOf((await fileItem(document)).children)[1];
    await api.tests.run(new vscode.TestRunRequest([itemsOf(second.children)[1]]), token);
    const view = api.view(document.uri, 'second');
    assert.equal(view?.state, 'done');
    assert.equal(api.view(document.uri, 'small'), undefined);
    assert.equal(api.drawn(document.uri, 'second'), undefined);
    const { failing } = view.report!.expectations[1];
    assert.deepEqual([failing?.nPoints, failing?.of], [12, 12]);
    await vscode.commands.executeCommand('syncline.showResults', String(document.uri), 'second', 'efficiency > 1');
    await until('the panel has drawn', () => api.drawn(document.uri, 'second'));
    assert.deepEqual(api.view(document.uri, 'second')?.mark?.axes, failing?.worst);
  });

  it('keeps tests at their lines while the file has errors', async () => {
    const document = await openFile('tests-move.syncline', TWO);
    const { children } = await fileItem(document);
    // Each reading of the file replaces its items, so they are looked up again after the edit.
    const [small, { id }] = itemsOf(children);
    const edit = new vscode.WorkspaceEdit();
    edit.insert(document.uri, document.positionAt(document.getText().indexOf('experiment second')), 'topology =\n\n');
    edit.replace(document.uri, document.lineAt(small.range!.start.line).range, '');
    await vscode.workspace.applyEdit(edit);
    await until('the removed one has no line', () => children.get(small.id)!.range === undefined);
    const second = children.get(id)!;
    const claims = itemsOf(second.children);
    assert.deepEqual(
      [second, ...claims].map(({ range }) => document.lineAt(range!.start.line).text.trim().split(' ')[0]),
      ['experiment', 'expect', 'expect'],
    );
  });

  it('shows the verdicts of a run that a lens has started', async () => {
    const document = await openFile('tests-lens.syncline', TWO);
    const second = itemsOf((await fileItem(document)).children)[1];
    const outcomes = recordOutcomes();
    await vscode.commands.executeCommand('syncline.runExperiment', document.uri, 'second');
    await until('they are told', () => outcomes.length === 3);
    const [first, last] = itemsOf(second.children);
    assert.deepEqual(outcomes, [`passed ${first.label}`, `failed ${last.label}`, 'failed second']);
  });

  it('runs after each save until that is cancelled', async () => {
    const document = await openFile('tests-save.syncline', TWO);
    const [small, second] = itemsOf((await fileItem(document)).children);
    const stop = new vscode.CancellationTokenSource();
    await api.tests.run(new vscode.TestRunRequest([small], undefined, undefined, true), stop.token);
    const save = async (text: string) => {
      const edit = new vscode.WorkspaceEdit();
      edit.insert(document.uri, new vscode.Position(0, 0), text);
      await vscode.workspace.applyEdit(edit);
      await document.save();
    };
    assert.equal(api.view(document.uri, 'small'), undefined);
    await save('// once\n');
    const first = await until('it has run', () => finished(document.uri, 'small'));
    stop.cancel();
    // The first request would see the save before this one does.
    const later = new vscode.CancellationTokenSource();
    await api.tests.run(new vscode.TestRunRequest([second], undefined, undefined, true), later.token);
    await save('// twice\n');
    await until('the later request has run', () => finished(document.uri, 'second'));
    later.cancel();
    assert.equal(finished(document.uri, 'small'), first);
  });

  it('cancels its own run only', async () => {
    const long = endlessSweep(64);
    const cancelled = await openFile('tests-cancel.syncline', long);
    const [item] = itemsOf((await fileItem(cancelled)).children);
    const other = await openFile('tests-beside.syncline', long);
    const beside = vscode.commands.executeCommand<ResultsView>('syncline.runExperiment', other.uri, 'long');
    const stop = new vscode.CancellationTokenSource();
    const tested = api.tests.run(new vscode.TestRunRequest([item]), stop.token);
    const nDone = ({ uri }: vscode.TextDocument) => api.view(uri, 'long')?.report?.progress.done ?? 0;
    await until('both have points', () => nDone(cancelled) > 0 && nDone(other) > 0);
    stop.cancel();
    await tested;
    assert.equal(api.view(cancelled.uri, 'long')?.state, 'cancelled');
    assert.equal(api.view(other.uri, 'long')?.state, 'running');
    await vscode.commands.executeCommand('syncline.cancelRun', other.uri, 'long');
    assert.equal((await beside).state, 'cancelled');
  });

  /** The name of the last finished run. */
  function finished(uri: vscode.Uri, experiment: string): string | undefined {
    const view = api.view(uri, experiment);
    return view?.state === 'done' ? view.run : undefined;
  }

  /** The results that the next test run reports for its items, because items have no state that can be read. */
  function recordOutcomes(): string[] {
    const { controller } = api.tests;
    const create = controller.createTestRun;
    const outcomes: string[] = [];
    controller.createTestRun = (...args) => {
      controller.createTestRun = create;
      const run = create.apply(controller, args);
      const note = (outcome: string) => (item: vscode.TestItem) => void outcomes.push(`${outcome} ${item.label}`);
      return Object.assign(Object.create(run), { passed: note('passed'), failed: note('failed') });
    };
    return outcomes;
  }
});
