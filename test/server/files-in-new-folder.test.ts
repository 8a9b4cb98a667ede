import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { until } from '../vscode/harness/until.ts';
import { startProjectEditor } from './project-editor.ts';

describe('a folder that is renamed', () => {
  it('keeps the problems of its files, unless its new place is not searched', async () => {
    const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'syncline-folders-')));
    for (const name of ['first', 'second/inner', 'node_modules'])
      mkdirSync(path.join(folder, name), { recursive: true });
    for (const name of ['first', 'second/inner']) writeFileSync(path.join(folder, name, 'a.syncline'), 'let a = b\n');
    const editor = await startProjectEditor(folder);
    try {
      await editor.open('main.syncline', 'let a = 1\n');
      const filesWithProblems = async (): Promise<string[]> => Object.keys(await editor.problems()).sort();
      assert.deepEqual(await filesWithProblems(), ['first/a.syncline', 'second/inner/a.syncline']);
      await editor.move('first', 'node_modules/first');
      await editor.move('second', 'third');
      await until('the folder is checked', async () => (await filesWithProblems()).includes('third/inner/a.syncline'));
      assert.deepEqual(await filesWithProblems(), ['third/inner/a.syncline']);
    } finally {
      editor.stop();
      rmSync(folder, { recursive: true });
    }
  });
});
