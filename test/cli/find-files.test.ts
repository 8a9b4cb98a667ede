/** `check` and `test` with folders. */
import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import path from 'node:path';
import { findFiles } from '../../cli/find-files.ts';
import { itLong } from '../size.ts';
import { inFolder } from './call-cli.ts';

const claiming = (claim: string) =>
  `experiment e {\n  train quadratic([1]) with sgd(0.5) for 9 steps\n  expect ${claim}\n}\n`;
const FILES = {
  'a.syncline': claiming('loss < 0.1'),
  'deep/er/B.SYNCLINE': claiming('loss > 0.1'),
  'deep/shared.syncline': 'let rate = 1\n',
  'deep/._shared.syncline': '?',
  '.hidden/c.syncline': '?',
  'deep/node_modules/d.syncline': '?',
  'venv/lib/site-packages/e.syncline': '?',
  'notes/a.txt': '?',
};
const FOUND = Object.keys(FILES).slice(0, 3).map(path.normalize);

describe('folders on the command line', () => {
  it('give each file once, and skip hidden files and packages unless they are named', () =>
    inFolder(FILES, async ({ path: cwd }) => {
      if (process.platform !== 'win32') {
        symlinkSync(cwd, path.join(cwd, 'deep/cycle'));
        symlinkSync('missing', path.join(cwd, 'broken.syncline'));
        symlinkSync('a.syncline', path.join(cwd, 'link.syncline'));
      }
      assert.deepEqual(findFiles([], cwd), FOUND);
      assert.deepEqual(findFiles(['a.syncline', 'deep', '.'], cwd), FOUND);
      assert.deepEqual(findFiles(['.hidden', '-'], cwd), [path.normalize('.hidden/c.syncline'), '-']);
    }));

  it('must contain a file', () =>
    inFolder(FILES, async ({ call }) => {
      const stderr = 'error: there is no .syncline file in `notes`\n';
      for (const command of ['check', 'format', 'test'])
        assert.deepEqual(await call([command, 'notes']), { code: 2, stdout: '', stderr });
    }));

  itLong('are checked and tested without the sources of saved results', () =>
    inFolder(FILES, async ({ call }) => {
      await call(['runs', 'init']);
      assert.equal((await call(['run', 'a.syncline', '--out', 'results'])).code, 0);
      assert.match((await call(['check'])).stderr, /^3 files: 0 errors/);
      const { code, stdout } = await call(['test', '--reporter', 'tap']);
      assert.equal(code, 1);
      assert.deepEqual(stdout.match(/^(not )?ok/gm), ['ok', 'not ok']);
    }),
  );
});
