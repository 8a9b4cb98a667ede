/** The ring on irregular graphs, against the time of Patarasuk and Yuan. */
import assert from 'node:assert/strict';
import { timeOfLine } from '../../operations/collective/timed-text.ts';

describe('a ring on an irregular graph', () => {
  for (const n of [12, 16, 20])
    it(`of ${n} ranks shares no link`, async () => {
      const time = await timeOfLine(`allreduce 1 GB on randomRegular(${n}, 3, bandwidth: 1 GB/s) using ring`);
      assert.ok(Math.abs(time - (2 * (n - 1)) / n) < 1e-9, String(time));
    });
});
