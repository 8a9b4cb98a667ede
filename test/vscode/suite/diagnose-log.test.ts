import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { openUntitled } from '../../../client/open-untitled.ts';
import { until } from '../harness/until.ts';
import { activateExtension } from './editing.ts';

describe('the log of a benchmark', () => {
  before(activateExtension);
  after(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('has a lens, unlike other texts', async () => {
    const commandsIn = async (content: string) => {
      const { uri } = await openUntitled('plaintext', content);
      const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>('vscode.executeCodeLensProvider', uri);
      return lenses.map(({ command }) => command?.command);
    };
    assert.deepEqual(await commandsIn('[0] # nThread 1 nGpus 8 minBytes 8\n'), ['syncline.diagnoseLog']);
    assert.deepEqual(await commandsIn('a:1:2 [0] NCCL INFO Using network IB\n'), ['syncline.diagnoseLog']);
    assert.deepEqual(await commandsIn('a note on busbw\n'), []);
  });

  it('is diagnosed on a page beside it', async () => {
    const head = 'size (B),time (us),ranks';
    const content = `${head}\n1048576,30,8\n67108864,360,8\n1073741824,4100,8\n`;
    const log = await openUntitled('csv', content);
    await vscode.window.showTextDocument(log);
    const page = await vscode.commands.executeCommand<vscode.Uri>('syncline.diagnoseLog', undefined, 'h100(nodes: 1)');
    const text = (await vscode.workspace.openTextDocument(page)).getText();
    assert.match(text, /as `h100\(nodes: 1\)`\n\n\*\*As expected: within \d+ % of/);
    const next = await vscode.commands.executeCommand<vscode.Uri>('syncline.diagnoseLog', log.uri, 'b200(nodes: 1)');
    assert.match((await vscode.workspace.openTextDocument(next)).getText(), /as `b200\(nodes: 1\)`/);
    const previews = () =>
      vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs).filter(({ label }) => label.endsWith('.md'));
    await until('the next answer has replaced the first', () => previews().length === 1);
  });
});
