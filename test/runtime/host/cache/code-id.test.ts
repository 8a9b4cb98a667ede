import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { idOfCode } from '../../../../runtime/host/cache/code-id.ts';
import { CONTENT_MARK } from '../../../../runtime/host/process/load-compiled.ts';

describe('the id of a bundle', () => {
  it('changes with the hash on its last line, and without such a line with its content', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'syncline-code-id-'));
    const sealed = (digit: string): string => `code${CONTENT_MARK}${digit.repeat(40)}`;
    const texts = [sealed('a'), sealed('b'), `${sealed('a')}\n`, `more ${sealed('a')}\n`, '', sealed('a')];
    try {
      const ids = texts.map((text, i) => {
        writeFileSync(path.join(folder, `${i}.cjs`), text);
        return idOfCode(path.join(folder, `${i}.cjs`));
      });
      assert.deepEqual(
        ids.map((id) => ids.indexOf(id)),
        [0, 1, 2, 3, 4, 0],
      );
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
