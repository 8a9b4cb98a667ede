import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { gunzip } from '../../../../runtime/base/files/gunzip.ts';

const MEMBERS = ['1 1:0.5\n'.repeat(20_000), '', '-1 2:3\n'];
const FILE = Buffer.concat(MEMBERS.map((text) => gzipSync(text)));

/** Like the stream of browsers and Node 26, it fails after the first member. */
class SingleMemberStream {
  readonly writable = new WritableStream();
  readonly readable = new ReadableStream({
    start: (controller) => controller.enqueue(Buffer.from(MEMBERS[0])),
    pull: (controller) => controller.error(new TypeError('trailing junk')),
  });
}

for (const stream of [DecompressionStream, SingleMemberStream]) {
  describe(`gunzip with ${stream.name}`, () => {
    const original = DecompressionStream;
    before(() => Object.assign(globalThis, { DecompressionStream: stream }));
    after(() => Object.assign(globalThis, { DecompressionStream: original }));

    it('reads all members of a file, also with padding', async () => {
      for (const file of [FILE, Buffer.concat([FILE, Buffer.alloc(512)])])
        assert.equal(Buffer.from(await gunzip(file)).toString(), MEMBERS.join(''));
    });

    it('refuses a last member that is truncated or has a wrong checksum', async () => {
      for (const missing of [1, 9, 20]) await assert.rejects(gunzip(FILE.subarray(0, -missing)));
      await assert.rejects(gunzip(Uint8Array.from(FILE).with(-6, FILE[FILE.length - 6] ^ 1)));
    });
  });
}
