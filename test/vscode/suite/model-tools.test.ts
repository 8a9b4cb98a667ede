/** Language models call the tools of the extension as an agent in the editor does. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import * as vscode from 'vscode';
import { activateExtension, openFile, SMALL } from './editing.ts';

describe('tools for language models', () => {
  before(activateExtension);
  afterEach(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  async function call(name: string, input: object): Promise<string> {
    const { content } = await vscode.lm.invokeTool(`syncline_${name}`, { input, toolInvocationToken: undefined });
    return content.map((part) => (part instanceof vscode.LanguageModelTextPart ? part.value : '')).join('');
  }

  it('are known to the editor', () => {
    const names = vscode.lm.tools.map(({ name }) => name).filter((name) => name.startsWith('syncline_'));
    assert.deepEqual(
      names.sort(),
      ['check', 'describe', 'diagnose', 'plan', 'run', 'search'].map((name) => `syncline_${name}`),
    );
  });

  it('check a file that is open, and a text', async () => {
    const { uri } = await openFile('asked.syncline', SMALL);
    assert.match(await call('check', { file: vscode.workspace.asRelativePath(uri) }), /^no errors; experiments: small/);
    assert.match(await call('check', { text: 'let a = b\n' }), /^line 1, column 9: error name\/unknown: /);
    assert.match(await call('check', { file: '/etc/hostname' }), /^there is no file/);
  });

  it('check the given text, if the editor opens the backup of a discarded one instead', async () => {
    const { openTextDocument } = vscode.workspace;
    let nBackups = 0;
    const opened = mock.method(vscode.workspace, 'openTextDocument', (given: vscode.Uri | { content: string }) => {
      if (given instanceof vscode.Uri) return openTextDocument(given);
      nBackups++;
      return openTextDocument({ ...given, content: `${SMALL}\nlet a = discarded` });
    });
    const answer = await call('check', { text: 'let a = b\n' }).finally(() => opened.mock.restore());
    assert.equal(nBackups, 1);
    assert.match(answer, /^line 1, column 9: error name\/unknown: there is no name `b`/);
    assert.doesNotMatch(answer, /discarded/);
  });

  it('search and read the reference', async () => {
    assert.match(await call('search', { query: 'dgx h100 nodes' }), /^topology\/h100: /m);
    assert.match(await call('describe', { name: 'language' }), /^# Syncline for language models/);
  });

  it('diagnose a log, without its picture', async () => {
    const text = 'size (B),time (us),ranks\n1048576,30,8\n67108864,360,8\n1073741824,4100,8\n';
    const answer = await call('diagnose', { text, machine: 'h100(nodes: 1)' });
    assert.match(answer, /as `h100\(nodes: 1\)`.*\| size \| measured/s);
    assert.doesNotMatch(answer, /data:image/);
  });

  it('plan a training, and get its best division, its charts in words, and the file', async () => {
    const answer = await call('plan', { model: 'llama3_8b', machine: 'h100(nodes: 1)', tokens: '100B' });
    assert.match(answer, /^`tp = .*` is best: .* days.*^GPU memory breakdown.*^the file that was run:/ms);
  });

  it('run a text', async () => assert.match(await call('run', { text: SMALL }), /^small/));
});
