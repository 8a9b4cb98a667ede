import assert from 'node:assert/strict';
import { runCollective, specOf } from '../operations/collective/timed-text.ts';

/** The message of the check or of the run. A body that reaches its last line fails there. */
async function refusalOf(collective: string, nRanks: number, body: string): Promise<string> {
  const line = `${collective} 1 GB on switched(${nRanks}, bandwidth: 1 GB/s) using large`;
  try {
    const result = runCollective(await specOf(line, `algorithm large() { ${body}\nrequire n < 100 "last line" }`));
    return result.ok ? '' : result.failure.message;
  } catch (error) {
    return String(error);
  }
}

describe('the size of a schedule while its body runs', () => {
  // A ring of 128 ranks has 32,512 transfers, so 1,032 rings fit into 2^25.
  const rings = (k: number): string => `chunks ${k}\nfor c in 0 ..< ${k} { run allreduce c on 0 ..< n using ring }`;

  it('has the same limit as the proof', async () => {
    assert.match(await refusalOf('allreduce', 128, rings(1032)), /last line/);
    assert.match(await refusalOf('allreduce', 128, rings(1033)), /expected at most 33,554,432/);
  });

  it('allows one phase of a larger schedule, and many chunks in few messages', async () => {
    assert.match(await refusalOf('allgather', 128, rings(1033)), /last line/);
    const ranges = 'chunks 2048 * n\nrun allreduce 0 ..< 2048 * n on 0 ..< n using ring';
    assert.match(await refusalOf('allreduce', 128, ranges), /last line/);
  });

  it('counts written transfers', async () => {
    const ring =
      'chunks n\nfor k in 1 ..< n { step { for r in 0 ..< n { copy (r - k + 1 + n) mod n from r to (r + 1) mod n } } }';
    assert.match(await refusalOf('allgather', 8192, ring), /expected at most 33,554,432/);
  });
});
