import assert from 'node:assert/strict';
import { findVsCode } from '../scripts/setup/find-vscode.mjs';

describe('the VS Code of `npm run editor`', () => {
  const find = (platform: string, env: Record<string, string>, installed: RegExp) =>
    findVsCode({ platform, env }, (file) => installed.test(String(file)));

  it('is found on the PATH, or in the applications of macOS', () => {
    assert.equal(find('linux', { PATH: '/a:/b', DISPLAY: ':0' }, /b.codium/), '/b/codium');
    assert.equal(find('win32', { PATH: 'C:\\a;C:\\VS Code' }, /VS Code/), 'C:\\VS Code\\code.cmd');
    assert.match(find('darwin', { PATH: '/a' }, /Applications/) ?? '', /Code\.app.*\/code$/);
  });

  it('is not one that cannot open a window', () => {
    assert.equal(find('linux', { PATH: '/a' }, /code/), undefined);
    assert.equal(find('linux', { PATH: '/server/remote-cli', DISPLAY: ':0' }, /code/), undefined);
  });
});
