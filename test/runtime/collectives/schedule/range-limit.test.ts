import assert from 'node:assert/strict';
import type { Schedule } from '../../../../runtime/api/schedule.ts';
import { runToEnd } from '../../../../runtime/base/numbers/run-to-end.ts';
import { proofInSlices } from '../../../../runtime/collectives/proof/prove.ts';
import { expectIssues } from '../../../language/marks.ts';
import { timeOfLine } from '../../operations/collective/timed-text.ts';

describe('schedules with more chunks than the limit', () => {
  it('run if they have few messages', async () => {
    const body = `algorithm whole {
      chunks 40_000_000
      step { reduce 0 ..< 40_000_000 from 1 to 0 }
      step { copy 0 ..< 40_000_000 from 0 to 1 }
    }`;
    const time = await timeOfLine('allreduce 1 GB on ring(2, bandwidth: 1 GB/s, latency: 0 s) using whole', body);
    assert(Math.abs(time - 2) < 1e-6, `${time}`);
  });

  it('are still proved', () => {
    const n = 6000;
    const broadcast = (lastCount: number): Schedule => ({
      nRanks: n,
      nChunks: n,
      nSteps: 1,
      stepsPerPhase: 1,
      emit: (_, out) => {
        for (let rank = 1; rank < n; rank++) out.copy(0, 0, rank, rank === n - 1 ? lastCount : n);
      },
    });
    const faultOf = (schedule: Schedule) => runToEnd(proofInSlices(schedule, undefined, { first: new Int32Array(n) }));
    assert.equal(faultOf(broadcast(n)), undefined);
    assert.match(faultOf(broadcast(n - 1))?.message ?? '', /chunk 5999 of rank 5999/);
  });

  it('give Swing on 64 x 64 the latency of its closed form', async () => {
    const time = await timeOfLine('allreduce 1 B on torus(64, 64, bandwidth: 1 TB/s, latency: 1 us) using swing');
    assert(Math.abs(time / (2 * 2 * (1 + 1 + 3 + 5 + 11 + 21) * 1e-6) - 1) < 1e-4, `${time}`);
  });

  it('are reported by the checker if the network or the engine cannot use their symmetry', () =>
    expectIssues(`
      topology star {
        node acc[10_000]
        grid 100, 100 wraps
        switch hub
        for i in 0 ..< 10_000 { link acc[i] <-> hub (bandwidth: 1 GB/s) }
      }
      experiment e {
        allreduce 1 GB on star using bucket
                                     ^^^^^^ warning algorithm/beyond-limit
      }
      experiment f {
        allreduce 1 GB on ring(8192, bandwidth: 1 GB/s) using ring
                                                              ^^^^ warning algorithm/beyond-limit
        fidelity flow
      }
    `));
});
