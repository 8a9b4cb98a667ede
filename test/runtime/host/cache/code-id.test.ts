import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { foldersOfOtherEngines, idOfCode } from '../../../../runtime/host/cache/code-id.ts';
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

      // An update of VS Code changes V8, and with it the last part of the id.
      const [program] = ids[0].split('-');
      for (const id of [ids[0], ids[1], `${program}-other`]) mkdirSync(path.join(folder, id));
      assert.deepEqual(foldersOfOtherEngines(path.join(folder, ids[0])), [path.join(folder, `${program}-other`)]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
