import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { urlSpellings } from '../../../../runtime/host/files/url-spellings.ts';
import { linkFolder } from '../../../link-folder.ts';

describe('the spellings of a URL', () => {
  let folder: string;
  const urlIn = (name: string): string => pathToFileURL(path.join(folder, name, 'a.syncline')).href;
  before(() => {
    folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'syncline-')));
    mkdirSync(path.join(folder, 'real'));
  });
  after(() => rmSync(folder, { recursive: true }));

  it('include the real folder behind a link', function () {
    if (!linkFolder(path.join(folder, 'real'), path.join(folder, 'link'))) this.skip();
    assert.deepEqual(urlSpellings(urlIn('link')), [urlIn('link'), urlIn('real')]);
  });

  it('are the URL alone for a plain folder, a missing one and an untitled file', () => {
    for (const url of [urlIn('real'), urlIn('missing'), 'untitled:Untitled-1'])
      assert.deepEqual(urlSpellings(url), [url]);
  });
});
