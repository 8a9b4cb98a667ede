import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { URI } from 'langium';
import { textFileSystem } from '../../server/text-file-system.ts';

describe('a large data file', () => {
  it('is read once, and again after it has changed', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'syncline-files-'));
    try {
      const uri = URI.file(join(folder, 'images.idx'));
      const files = textFileSystem();
      writeFileSync(uri.fsPath, Buffer.alloc(1_000_000, 1));
      const bytes = await files.readBinary(uri);
      assert.ok((await files.readBinary(uri)) === bytes);
      writeFileSync(uri.fsPath, Buffer.alloc(1_000_001, 2));
      assert.equal((await files.readBinary(uri))[0], 2);
      rmSync(uri.fsPath);
      await assert.rejects(files.readBinary(uri), /ENOENT/);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
