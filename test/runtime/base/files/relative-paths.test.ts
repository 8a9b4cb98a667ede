import assert from 'node:assert/strict';
import { withRelativePathsInText } from '../../../../runtime/base/files/relative-paths.ts';
import { placeInMessage } from '../../../../runtime/base/text/place-in-message.ts';

const POSIX = ['file:///home/me/my%20work/a.syncline', 'file:///mnt/disk/work/a.syncline'];
const WINDOWS = ['file:///c%3A/Users/me/a.syncline'];

describe('paths in stored messages', () => {
  for (const [origins, text, expected] of [
    [POSIX, "no file '/home/me/my work/data/x.npy'", "no file './data/x.npy'"],
    [POSIX, "no file '/home/me/my work 2/x', nor '/home/me/my work'", "no file '../my work 2/x', nor '.'"],
    [POSIX, 'plugin `file:///home/me/my%20work/p.ts`', 'plugin `./p.ts`'],
    [POSIX, 'through a link: /mnt/disk/work/m.py', 'through a link: ./m.py'],
    [POSIX, '1 GB/s, /data/home/me/x, https://a.org/home/me/x', '1 GB/s, /data/home/me/x, https://a.org/home/me/x'],
    [WINDOWS, String.raw`no file 'C:\\Users\\me\\x.npy'`, String.raw`no file '.\\x.npy'`],
    [['untitled:Untitled-1'], 'threw (at /home/me/p.ts:3)', 'threw (at /home/me/p.ts:3)'],
  ] as const) {
    it(`turn ${text} into ${expected}`, () => assert.equal(withRelativePathsInText(text, origins), expected));
  }

  for (const [origins, absolute, path] of [
    [POSIX, '/home/me/my work/models/m.py', './models/m.py'],
    [POSIX, '/home/me/p.ts', '../p.ts'],
    [POSIX, '/opt/p.mjs', '../../../opt/p.mjs'],
    [['file:///a.syncline'], '/m.py', './m.py'],
    [WINDOWS, 'C:/Users/me/m.py', './m.py'],
    [WINDOWS, 'C:/m.py', '../../m.py'],
    [WINDOWS, 'D:/m.py', 'D:/m.py'],
  ] as const) {
    it(`keep the place ${absolute} readable`, () => {
      const message = withRelativePathsInText(`threw: no luck (at ${absolute}:12); a hint`, origins);
      assert.deepEqual(placeInMessage(message), { path, line: 12 });
    });
  }
});
