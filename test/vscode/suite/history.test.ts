import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { SynclineExports } from '../../../client/extension.ts';
import type { PastRun } from '../../../runtime/host/runs/past-run.ts';
import { realRecords, SIMULATED } from '../../real-records.ts';
import { until } from '../harness/until.ts';
import { activateExtension, openFile, replace, SMALL } from './editing.ts';

describe('history of runs', () => {
  let api: SynclineExports;
  let document: vscode.TextDocument;

  before(async () => {
    api = await activateExtension();
    document = await openFile('history.syncline', SMALL);
    await run();
    await replace(document, '16 GB/s', '8 GB/s');
    await run();
  });
  after(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  const run = () => vscode.commands.executeCommand('syncline.runExperiment', document.uri, 'small');
  const past = async (): Promise<PastRun[]> => {
    const items = await api.history.items();
    return items.flatMap((item) => ('past' in item && item.past.file === 'history.syncline' ? [item.past] : []));
  };
  const panelOf = ({ id, file }: PastRun, beside = '') =>
    vscode.Uri.from({ scheme: 'syncline-run', path: `/${file}`, query: id, fragment: beside });

  it('lists every run with its claims and its text, the latest first', async () => {
    const runs = await until('both are kept', async () => (await past()).length === 2 && past());
    assert.deepEqual(
      runs.map(({ claims, runs: { done }, text }) => [claims, done, /\d+ GB\/s/.exec(text)?.[0]]),
      [
        [{ hold: 2, total: 2 }, 12, '8 GB/s'],
        [{ hold: 2, total: 2 }, 12, '16 GB/s'],
      ],
    );
  });

  it('opens a run in a separate panel, with its values and the changes since then', async () => {
    const [, first] = await past();
    await vscode.commands.executeCommand('syncline.openRun', { past: first });
    const uri = panelOf(first);
    const drawn = await until('the panel has drawn', () => api.drawn(uri, 'small'));
    assert.deepEqual(drawn, { type: 'drawn', state: 'done', nRows: 12, nCharts: 1 });
    await until('the file has changed since', () => api.view(uri, 'small')?.changed === true);
    assert.equal(api.view(document.uri, 'small')?.changed, undefined);
  });

  it('compares two runs as a sweep over their settings, whose points open', async () => {
    const [latest, first] = await past();
    const [one, other] = [{ past: first }, { past: latest }];
    await vscode.commands.executeCommand('syncline.compareRuns', one, [one, other]);
    const uri = panelOf(first, `${first.id},${latest.id}`);
    await until('the panel has drawn', () => api.drawn(uri, 'small'));
    const { axes = [], rows = [] } = api.view(uri, 'small')?.report ?? {};
    assert.deepEqual([rows[0].bandwidth, rows[12].bandwidth], [16e9, 8e9]);
    for (const row of [rows[0], rows[12]]) {
      const place = Object.fromEntries(axes.map(({ name }) => [name, row[name]]));
      const point = await vscode.commands.executeCommand<{ time: number }>(
        '_syncline.lookAtPoint',
        uri,
        'small',
        place,
      );
      assert.equal(point.time, row.time);
    }
  });

  it('repeats the stored text, compares three runs under their names, and undoes a deletion', async () => {
    const call = vscode.commands.executeCommand;
    const [latest, first] = await past();
    const repeated = await call<PastRun>('syncline.repeatRun', { past: first });
    assert.deepEqual(repeated.repeats, { id: first.id, isSame: true });
    await call('syncline.nameRun', { past: first }, 'fast');
    await call('syncline.nameRun', { past: repeated }, 'again');
    const all = [first, latest, repeated];
    await call(
      'syncline.compareRuns',
      undefined,
      all.map((run) => ({ past: run })),
    );
    const uri = panelOf(first, all.map(({ id }) => id).join());
    assert.deepEqual(await until('it is drawn', () => api.drawn(uri, 'small')), {
      type: 'drawn',
      state: 'done',
      nRows: 36,
      nCharts: 1,
    });
    const names = new Set(api.view(uri, 'small')?.report?.rows.map((row) => row.run));
    assert.deepEqual([...names], ['fast', latest.id, 'again']);
    await call('syncline.deleteRun', { past: repeated });
    await call('syncline.undoDeleteRun');
    assert.equal((await past()).length, 3);
    await call('syncline.deleteRun', { past: repeated });
  });

  it('restores the text of a run, whose panel then follows an edited claim', async () => {
    const [, first] = await past();
    await vscode.commands.executeCommand('syncline.restoreRun', { past: first });
    assert.equal(document.getText(), SMALL);
    await replace(document, 'efficiency <= 1', 'efficiency > 1');
    await until('it applies', () => api.view(panelOf(first), 'small')?.report?.expectations[1].passed === false);
    assert.equal(api.view(panelOf(first), 'small')?.changed, undefined);
  });

  it('pins a run, which is then the first, and deletes one', async () => {
    const [latest, first] = await past();
    await vscode.commands.executeCommand('syncline.pinRun', { past: first });
    assert.deepEqual(
      (await past()).map(({ id }) => id),
      [first.id, latest.id],
    );
    await vscode.commands.executeCommand('syncline.deleteRun', { past: latest });
    assert.deepEqual(
      (await past()).map(({ id }) => id),
      [first.id],
    );
  });

  it('draws a real run over its simulation, and compares it with a later one', async () => {
    const sites = await openFile('sites.syncline', SIMULATED);
    const runsOfSites = async () =>
      (await api.history.items()).flatMap((item) =>
        'past' in item && item.past.experiment === 'sites' ? [item.past] : [],
      );
    async function simulate(count: number): Promise<PastRun> {
      await vscode.commands.executeCommand('syncline.runExperiment', sites.uri, 'sites');
      return (await until('it is kept', async () => (await runsOfSites()).length === count && runsOfSites()))[0];
    }
    const first = await simulate(1);
    const file = vscode.Uri.joinPath(sites.uri, '../sites-real.jsonl');
    await vscode.workspace.fs.writeFile(file, new TextEncoder().encode(realRecords({})));
    await vscode.commands.executeCommand('syncline.openResults', file);
    const [real] = await runsOfSites();
    const answerWith = ({ id }: PastRun) => api.view(panelOf(real, id), 'sites')?.report?.answer?.text ?? '';
    const drawn = await until('the panel has drawn', () => api.drawn(panelOf(real, first.id), 'sites'));
    assert.deepEqual(drawn, { type: 'drawn', state: 'done', nRows: 2, nCharts: 3 });
    assert.match(answerWith(first), /communication 25 % too long/);
    await replace(sites, '1 MB/s', '1.25 MB/s');
    const later = await simulate(3);
    await vscode.commands.executeCommand('syncline.compareRuns', undefined, [{ past: later }, { past: real }]);
    assert.match(answerWith(later), /communication within 1 %/);
  });

  it('opens results of the command line, with charts and claims', async () => {
    const [first] = await past();
    const file = vscode.Uri.joinPath(document.uri, '../elsewhere.jsonl');
    const kept = api.history.recordsOf(first);
    await vscode.workspace.fs.copy(kept, file, { overwrite: true });
    await vscode.commands.executeCommand('syncline.openResults', file);
    const drawn = await until('the panel has drawn', () => api.drawn(file, 'small'));
    assert.deepEqual(drawn, { type: 'drawn', state: 'done', nRows: 12, nCharts: 1 });
    assert.equal(api.view(file, 'small')?.report?.expectations.length, 2);
  });
});
