import assert from 'node:assert/strict';
import { hashJoined } from '../../../../runtime/base/text/hash-text.ts';
import { sha256 } from '../../../../runtime/host/cache/sha256.ts';

describe('hashJoined', () => {
  it('equals the hash of the joined text, whatever was hashed before', () => {
    for (const text of ['é'.repeat(60_000), 'short', 'e'.repeat(60_000)])
      for (const suffix of ['1', '2'])
        for (const prefix of ['a', 'b']) assert.equal(hashJoined(prefix, text, suffix), sha256(prefix + text + suffix));
  });
});
