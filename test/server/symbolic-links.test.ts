import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Caller, createEnvironment } from '../../driver/create-environment.ts';
import { type ProjectEditor, startProjectEditor } from './project-editor.ts';

const SHARED = 'let ranks = 4\n';
const FILES = {
  'lib/shared.syncline': SHARED,
  'direct.syncline': 'import "./lib/shared.syncline"\nlet a = ranks\n',
  'folder.syncline': 'import "./linked/shared.syncline"\nlet taken = 1\nlet b = ranks\n',
  'both.syncline': 'import "./alias.syncline"\nimport "./lib/shared.syncline"\nlet c = ranks\n',
};
const USERS = ['both.syncline', 'direct.syncline', 'folder.syncline'];

// Windows needs a privilege for symbolic links.
(process.platform === 'win32' ? describe.skip : describe)('a file that is imported through a symbolic link', () => {
  let folder: string;
  let editor: ProjectEditor;
  const filesWithProblems = async (): Promise<string[]> => Object.keys(await editor.problems()).sort();
  beforeEach(async () => {
    folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'syncline-links-')));
    mkdirSync(path.join(folder, 'lib'));
    for (const [name, text] of Object.entries(FILES)) writeFileSync(path.join(folder, name), text);
    symlinkSync('lib', path.join(folder, 'linked'));
    symlinkSync('lib/shared.syncline', path.join(folder, 'alias.syncline'));
    editor = await startProjectEditor(folder);
    await editor.open('direct.syncline');
    assert.deepEqual(await filesWithProblems(), []);
  });
  afterEach(() => {
    editor.stop();
    rmSync(folder, { recursive: true });
  });

  it('has the same references, and is renamed once', async () => {
    await editor.open('folder.syncline');
    const expected = ['both.syncline:3', 'direct.syncline:2', 'folder.syncline:3', 'lib/shared.syncline:1'];
    for (const name of ['direct.syncline', 'folder.syncline'] as const) {
      const offset = FILES[name].indexOf('ranks');
      assert.deepEqual(await editor.references(name, offset), expected);
      await assert.rejects(editor.rename(name, offset, 'taken'), /`taken` is taken/);
      const renamed = Object.entries(FILES).map(([file, text]) => [file, text.replace('ranks', 'nodes')]);
      assert.deepEqual(await editor.rename(name, offset, 'nodes'), Object.fromEntries(renamed));
    }
  });

  it('follows changes on the disk, and unsaved changes under any path', async () => {
    await editor.remove('lib/shared.syncline');
    assert.deepEqual(await filesWithProblems(), USERS);
    await editor.write('lib/shared.syncline', SHARED);
    assert.deepEqual(await filesWithProblems(), []);
    await editor.open('alias.syncline', 'let nodes = 4\n');
    assert.deepEqual(await filesWithProblems(), USERS);
    await editor.write('alias.syncline', SHARED);
    assert.deepEqual(await filesWithProblems(), []);
  });

  it('can be imported under two paths on the command line too', async () => {
    const uri = pathToFileURL(path.join(folder, 'both.syncline')).href;
    const { analyze } = createEnvironment({} as Caller, folder);
    assert.deepEqual((await analyze(FILES['both.syncline'], uri)).issues, []);
  });
});
