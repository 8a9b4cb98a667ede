/** Results know the imports, data files and plugins that they were made from, and follow renamed files. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import type { SynclineExports } from '../../../client/extension.ts';
import type { PointDetails } from '../../../runtime/api/point-details.ts';
import { until } from '../harness/until.ts';
import { activateExtension, openFile, replace } from './editing.ts';

const PAPER = `import { pod } from "./lib/shared.syncline"

experiment bw {
  allreduce size on pod using multitree
  vary size = [64 MiB]
  expect busBandwidth > 40 GB/s
}
`;
const shared = (speed: number) => `topology pod = torus(4, 4, bandwidth: ${speed} GB/s, latency: 150 ns)\n`;
const links = (speed: number) => `from,to,bandwidth (Gbps)\n0,1,${speed}\n`;

describe('results and their project', () => {
  let api: SynclineExports;
  let paper: vscode.Uri;
  const uriOf = (name: string) => vscode.Uri.joinPath(vscode.workspace.workspaceFolders![0].uri, name);
  const write = (name: string, text: string): void => {
    mkdirSync(path.dirname(uriOf(name).fsPath), { recursive: true });
    writeFileSync(uriOf(name).fsPath, text);
  };
  const call = vscode.commands.executeCommand;
  const run = (uri = paper, name = 'bw') => call('syncline.runExperiment', uri, name);
  const open = (uri: vscode.Uri, name = 'bw') => call<PointDetails>('_syncline.lookAtPoint', uri, name, {});
  const timeOf = (details: PointDetails) => (details.kind === 'timeline' ? details.time : details);
  const past = async () =>
    (await api.history.items()).flatMap((item) => ('past' in item && item.past.experiment === 'bw' ? [item.past] : []));
  const nErrors = (uri: vscode.Uri) => vscode.languages.getDiagnostics(uri).filter(({ severity }) => !severity).length;
  const rename = async (from: string, to: string) => {
    const edit = new vscode.WorkspaceEdit();
    edit.renameFile(uriOf(from), uriOf(to));
    await vscode.workspace.applyEdit(edit);
  };

  before(async () => {
    api = await activateExtension();
    write('project/lib/shared.syncline', shared(16));
    paper = (await openFile('project/paper.syncline', PAPER)).uri;
    await until('the import is found', async () => (await run()) !== undefined);
  });
  after(() => call('workbench.action.closeAllEditors'));

  it('are out of date while another program has changed an import, and a point keeps the time of its row', async () => {
    assert.match(api.status()?.text ?? '', /1\/1 claims hold/);
    write('project/lib/shared.syncline', shared(2));
    await until('they are out of date', () => api.view(paper, 'bw')?.changed);
    assert.deepEqual(api.view(paper, 'bw')?.changedFiles, ['lib/shared.syncline']);
    assert.equal(api.status()?.text, '$(history) bw: out of date');
    assert.equal(timeOf(await open(paper)), api.view(paper, 'bw')?.report?.rows[0].time);
    write('project/lib/shared.syncline', shared(16));
    await until('they are current again', () => /1\/1 claims hold/.test(api.status()?.text ?? ''));
  });

  it('are saved as a page with the import as it was run', async () => {
    write('project/lib/shared.syncline', shared(2));
    await until('they are out of date', () => api.view(paper, 'bw')?.changed);
    await call('syncline.saveData', paper, 'bw', uriOf('project/page.html'));
    assert.ok(readFileSync(uriOf('project/page.html').fsPath, 'utf8').includes(shared(16)));
  });

  it('are compared by the settings from their imports, and a point of a past run uses its own', async () => {
    await run();
    const [later, earlier] = await until('both are kept', async () => (await past()).length === 2 && past());
    await call('syncline.compareRuns', undefined, [{ past: earlier }, { past: later }]);
    const panel = (query: string, fragment = '') =>
      vscode.Uri.from({ scheme: 'syncline-run', path: '/paper.syncline', query, fragment });
    const { rows = [] } = api.view(panel(earlier.id, `${earlier.id},${later.id}`), 'bw')?.report ?? {};
    assert.deepEqual([...new Set(rows.map(({ bandwidth }) => bandwidth))], [16e9, 2e9]);
    await call('syncline.openRun', { past: earlier });
    assert.equal(timeOf(await open(panel(earlier.id))), api.view(panel(earlier.id), 'bw')?.report?.rows[0].time);
  });

  it('are out of date while the folder of an import is gone, and its errors go when it is back', async () => {
    const lib = uriOf('project/lib').fsPath;
    const outside = mkdtempSync(`${uriOf('').fsPath.replace(/[\\/]$/, '')}-outside-`);
    renameSync(lib, path.join(outside, 'lib'));
    await until('the import is missing', () => nErrors(paper) > 0 && api.view(paper, 'bw')?.changed);
    renameSync(path.join(outside, 'lib'), lib);
    rmSync(outside, { recursive: true });
    await until('it is back', () => nErrors(paper) === 0 && !api.view(paper, 'bw')?.changed);
  });

  it('follow their file when it is renamed, in the editor or by another program', async () => {
    await rename('project/paper.syncline', 'project/draft.syncline');
    const [draft, final] = [uriOf('project/draft.syncline'), uriOf('project/final.syncline')];
    await until('they have followed', () => api.view(draft, 'bw')?.file === 'draft.syncline');
    assert.equal(api.view(paper, 'bw'), undefined);
    assert.equal(timeOf(await open(draft)), api.view(draft, 'bw')?.report?.rows[0].time);
    await until('so has the history', async () => (await past()).every(({ source }) => source === String(draft)));
    renameSync(draft.fsPath, final.fsPath);
    await until('they have followed again', () => api.view(final, 'bw')?.file === 'final.syncline');
    await until('they are current', () => !api.view(final, 'bw')?.changed);
  });

  it('stay current when a data file is moved, whose path follows, and not when it changes', async () => {
    write('project/data/links.csv', links(16));
    const text = 'experiment pair {\n  allreduce 1 MB on fromFile("./data/links.csv") using ring\n}\n';
    const document = await openFile('project/pair.syncline', text);
    await until('the data are found', async () => (await run(document.uri, 'pair')) !== undefined);
    await rename('project/data', 'project/cables');
    await until('the path has followed', () => document.getText().includes('"./cables/links.csv"'));
    await until('there is no error', () => nErrors(document.uri) === 0 && !api.view(document.uri, 'pair')?.changed);
    write('project/cables/links.csv', links(2));
    await until('they are out of date', () => api.view(document.uri, 'pair')?.changed);
    await replace(document, '1 MB', '2 MB');
    assert.equal(timeOf(await open(document.uri, 'pair')), api.view(document.uri, 'pair')?.report?.rows[0].time);
    await document.save();
  });

  it('are out of date after a change of a plugin that they use', async () => {
    const [uri, plugin] = [uriOf('plugins/moebius.syncline'), uriOf('plugins/moebius.ts').fsPath];
    await vscode.window.showTextDocument(uri);
    await until('the plugin is loaded', async () => (await run(uri, 'rungs')) !== undefined);
    const { state, report } = api.view(uri, 'rungs')!;
    assert.deepEqual([state, report?.expectations.map(({ passed }) => passed)], ['done', [true, true, true]]);
    const code = readFileSync(plugin, 'utf8');
    writeFileSync(plugin, `${code}\n// Changed.\n`);
    try {
      await until('they are out of date', () => api.view(uri, 'rungs')?.changed);
      assert.deepEqual(api.view(uri, 'rungs')?.changedFiles, ['moebius.ts']);
      assert.match(JSON.stringify(await open(uri, 'rungs')), /The plugin moebius.ts has changed since the run/);
    } finally {
      writeFileSync(plugin, code);
    }
    await until('they are current again', () => !api.view(uri, 'rungs')?.changed);
  });
});
