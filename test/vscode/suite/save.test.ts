import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { SynclineExports } from '../../../client/extension.ts';
import type { PastRun } from '../../../runtime/host/runs/past-run.ts';
import { until } from '../harness/until.ts';
import { activateExtension, openFile, replace, SMALL } from './editing.ts';

describe('saving results', () => {
  let api: SynclineExports;
  let document: vscode.TextDocument;

  before(async () => {
    api = await activateExtension();
    document = await openFile('save.syncline', SMALL);
    await vscode.commands.executeCommand('syncline.runExperiment', document.uri, 'small');
    await until('the panel has drawn', () => api.drawn(document.uri, 'small')?.state === 'done');
  });
  after(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  const target = (name: string) => vscode.Uri.joinPath(document.uri, '..', name);
  const read = async (file: vscode.Uri) => Buffer.from(await vscode.workspace.fs.readFile(file));

  it('data have a title row with units and a row per point', async () => {
    const file = target('small.csv');
    const written = await vscode.commands.executeCommand('syncline.saveData', document.uri, 'small', file);
    assert.equal(String(written), String(file));
    const lines = (await read(file)).toString('utf8').split('\r\n');
    assert.match(lines[0], /^size \[B\],alg,time \[s\],/);
    assert.equal(lines.length, 1 + 12 + 1);
    assert.match(lines[1], /^32768,ring,[\d.e-]+,/);
  });

  it('past runs are saved with the text that was run', async () => {
    const past = async () =>
      (await api.history.items()).filter((item) => 'past' in item && item.past.file === 'save.syncline');
    const [kept] = await until('the run is stored', async () => (await past()).length === 1 && past());
    await replace(document, 'Sixteen ranks', 'Another text');
    await vscode.commands.executeCommand('syncline.runExperiment', document.uri, 'small');
    const items = await until('the second run is stored', async () => (await past()).length === 2 && past());
    await vscode.commands.executeCommand('syncline.openRun', kept);
    await vscode.commands.executeCommand('syncline.compareRuns', items[0], items);
    const pastOf = (item: unknown) => (item as { past: PastRun }).past;
    const uriOf = (item: unknown, beside = '') =>
      vscode.Uri.from({ scheme: 'syncline-run', path: '/save.syncline', query: pastOf(item).id, fragment: beside });
    const pages = [
      [uriOf(kept), 'Sixteen ranks'],
      // A comparison has several texts, and must not present one of them as its source.
      [uriOf(items[1], `${pastOf(items[1]).id},${pastOf(items[0]).id}`), undefined],
      [document.uri, 'Another text'],
    ] as const;
    await replace(document, 'Another text', 'Not run yet');
    for (const [uri, expected] of pages) {
      const file = target('page.html');
      await vscode.commands.executeCommand('syncline.saveData', uri, 'small', file);
      const page = (await read(file)).toString('utf8');
      assert.deepEqual(
        page.match(/Sixteen ranks|Another text|Not run yet/g) ?? [],
        expected ? [expected] : [],
        String(uri),
      );
    }
  });

  it('the chart of a comparison is saved with both runs', async () => {
    const past = async () =>
      (await api.history.items()).filter((item) => 'past' in item && item.past.file === 'save.syncline');
    await replace(document, '16 GB/s', '8 GB/s');
    await vscode.commands.executeCommand('syncline.runExperiment', document.uri, 'small');
    const items = await until('the third run is stored', async () => (await past()).length === 3 && past());
    await vscode.commands.executeCommand('syncline.compareRuns', items[0], items.slice(0, 2));
    const [latest, query] = items.map((item) => (item as { past: PastRun }).past.id);
    const uri = vscode.Uri.from({
      scheme: 'syncline-run',
      path: '/save.syncline',
      query,
      fragment: `${query},${latest}`,
    });
    await until('the comparison is drawn', () => api.drawn(uri, 'small'));
    await vscode.commands.executeCommand('syncline.saveChart', uri, 'small', 0, target('both.csv'));
    const lines = (await read(target('both.csv'))).toString('utf8').split('\r\n');
    for (const bandwidth of ['16 GB/s', '8 GB/s'])
      assert.equal(lines.filter((line) => line.includes(bandwidth)).length, 12, lines.join('\n'));
  });

  it('a chart is saved as a picture, larger than on the screen', async () => {
    const png = await saveChart();
    assert.equal(png.subarray(1, 4).toString('ascii'), 'PNG');
    assert.ok(png.readUInt32BE(16) > 600 && png.readUInt32BE(20) > 400, `${png.readUInt32BE(16)} px wide`);
    assert.ok(png.length > 5000, `${png.length} bytes`);
  });

  it('a chart of a closed panel is saved after opening the panel again', async () => {
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    await until('the panel is gone', () => api.drawn(document.uri, 'small') === undefined);
    assert.equal((await saveChart()).subarray(1, 4).toString('ascii'), 'PNG');
  });

  it('nothing is written for a chart that does not exist', async () => {
    const file = target('none.png');
    const written = await vscode.commands.executeCommand('syncline.saveChart', document.uri, 'small', 7, file);
    assert.equal(written, undefined);
    await assert.rejects(async () => vscode.workspace.fs.stat(file));
  });

  it('the messages of a point are saved as a trace for Perfetto, or as XML for MSCCL', async () => {
    const axes = { size: 32768, alg: 'ring' };
    const save = async (format: string, extension: string) => {
      const file = target(`point.${extension}`);
      await vscode.commands.executeCommand('syncline.savePoint', document.uri, 'small', { axes, format, target: file });
      return (await read(file)).toString('utf8');
    };
    const { traceEvents } = JSON.parse(await save('trace', 'json'));
    assert.ok(traceEvents.some(({ name }: { name: string }) => /^reduce \d+ to rank \d+$/.test(name)));
    assert.match(await save('msccl', 'xml'), /^<algo name="ring"[^>]* coll="allreduce"/);
  });

  async function saveChart(): Promise<Buffer> {
    const file = target('small.png');
    const written = await vscode.commands.executeCommand('syncline.saveChart', document.uri, 'small', 0, file);
    assert.equal(String(written), String(file));
    return read(file);
  }
});
