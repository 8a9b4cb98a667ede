/** The checksums of ZIP archives. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { crc32 } from '../../../../runtime/base/files/crc32.ts';
import { unpack } from '../../../../runtime/base/files/unpack.ts';
import { UnreadableFile } from '../../../../runtime/base/files/unreadable-file.ts';

describe('CRC-32', () => {
  it('has the standard check value', () => assert.equal(crc32(Buffer.from('123456789')), 0xcbf43926));

  it('lets no changed bit alter the arrays of an `.npz` file', async () => {
    for (const name of ['keras', 'forms']) {
      const bytes = new Uint8Array(readFileSync(`test/fixtures/training/${name}.npz`));
      const intact = await unpack(bytes);
      for (let at = 2; at < bytes.length; at += Math.ceil(bytes.length / 100)) {
        const found = await unpack(bytes.with(at, bytes[at] ^ 1)).catch((error: unknown) => error);
        if (!(found instanceof UnreadableFile)) assert.deepEqual(found, intact, `byte ${at} of ${name}`);
      }
    }
  });
});
