import assert from 'node:assert/strict';
import { outliveNotice } from '../../client/runs/outlive-notice.ts';

describe('the notice about a run without its window', () => {
  it('names what ends the run, once for each place', () => {
    const notices = [
      outliveNotice('study', 'ssh-remote', 'linux'),
      // By default, `shutdownAction` of the dev container specification stops the container with its window.
      outliveNotice('study', 'dev-container', 'linux'),
      // `wait_or_kill` of inno-updater ends every process of the editor's executable.
      outliveNotice('study', undefined, 'win32'),
    ];
    assert.match(notices[0].message, /^study keeps running if you close this window\./);
    assert.match(notices[1].message, /Closing the window stops the container and the run.*shutdownAction/);
    assert.match(notices[2].message, /an update of VS Code ends it/);
    assert.equal(new Set(notices.map(({ place }) => place)).size, 3);
  });
});
