/** Texts whose file is missing: never saved, deleted by another program, or closed while they are built. */
import assert from 'node:assert/strict';
import { setInterruptionPeriod } from 'langium';
import { FileChangeType } from 'vscode-languageserver';
import { until } from '../vscode/harness/until.ts';
import { startMemoryEditor } from './memory-editor.ts';

const namesIn = (symbols: readonly { readonly name: string }[]) => symbols.map(({ name }) => name);

describe('a text without a file', () => {
  // The server looks at new messages after each step of a build, as on a busy machine.
  before(() => setInterruptionPeriod(0));
  after(() => setInterruptionPeriod(10));

  it('can be closed while it is built, and others are still built', async () => {
    const editor = await startMemoryEditor();
    for (let n = 0; n < 30; n++) {
      await editor.open(`let a${n} = 1 + 1\n`);
      await editor.edit(0, 0, ' ');
      if (n % 3 > 0) await editor.request('textDocument/documentSymbol');
    }
    assert.deepEqual(namesIn(await editor.request('textDocument/documentSymbol')), ['a29']);
    assert.deepEqual(editor.errors, []);
    editor.close();
  });

  it('is built while it is open, also after another program deleted the file', async () => {
    const editor = await startMemoryEditor();
    await editor.open('let a = 1 + 1\n');
    await editor.request('textDocument/hover', { position: { line: 0, character: 4 } });
    await editor.filesChanged([{ uri: editor.uri(), type: FileChangeType.Deleted }]);
    const hover = await editor.request('textDocument/hover', { position: { line: 0, character: 4 } });
    assert.match(JSON.stringify(hover), /2/);
    assert.deepEqual(editor.errors, []);
    editor.close();
  });

  it('has no problems after another program deleted the file, until the next key', async () => {
    const editor = await startMemoryEditor();
    await editor.open('let a = 1 + b\n');
    const problems = async (isRight: (n: number) => boolean) => {
      await until('the problems are current', () => isRight(editor.diagnostics().length));
    };
    await problems((n) => n === 1);
    await editor.filesChanged([{ uri: editor.uri(), type: FileChangeType.Deleted }]);
    await problems((n) => n === 0);
    await editor.edit(13, 13, ' ');
    await problems((n) => n === 1);
    editor.close();
  });
});
