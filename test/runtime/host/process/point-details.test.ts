/** The process that the editor starts when a point is opened. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { PLAN_VERSION } from '../../../../runtime/api/plan.ts';
import { bundle } from '../../../bundles.ts';
import { experimentOf } from '../../../language/experiment-of.ts';

describe('the process for the details of a point', () => {
  it('answers with the timeline of that point', async () => {
    const experiment = await experimentOf(`experiment e {
      allreduce 1 GB on ring(n, bandwidth: 1 GB/s, latency: 0 s) using ring
      vary n = [3, 4]
    }`);
    const plan = { version: PLAN_VERSION, experiments: [experiment] };
    const input = JSON.stringify({ plan, experiment: 'e', question: { axes: { n: 4 } } });
    const answer = execFileSync(process.execPath, [bundle('point-details.cjs')], { input, encoding: 'utf8' });
    const { kind, time } = JSON.parse(answer);
    // 2 (n - 1) / n times the size over the bandwidth.
    assert.deepEqual([kind, time], ['timeline', 1.5]);
  });
});
