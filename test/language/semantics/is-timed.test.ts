/** The plan of a training says whether simulated time passes in its runs. */
import assert from 'node:assert/strict';
import { runOf } from '../../runtime/report/report-of.ts';

describe('`isTimed` of a plan', () => {
  for (const [rest, ...axes] of [
    ['sgd(0.1)'],
    ['sgd(lr) across workers(2)', 'vary lr = 0.01 .. 0.2 by 0.01'],
    ['sgd(0.1) across workers(2, computeTime: 1 s)'],
    ['sgd(0.1) across team', 'vary team = [workers(2), workers(2, computeTime: 1 s)]'],
    ['sgd(0.1) across workers(3) on ring(3, bandwidth: 1 Gbps) using ring'],
    ['gossipSgd(0.1) across workers(3) on ring(3, bandwidth: 1 Gbps)'],
  ]) {
    it(`agrees with the runs of ${rest}`, async () => {
      const { experiment, records } = await runOf(`train quadratic([1, 2]) with ${rest} for 2 steps`, ...axes);
      const hasTime = records.some((run) => run.type === 'summary' && Number(run.metrics.elapsedTime) > 0);
      assert.equal(experiment.isTimed, hasTime);
    });
  }
});
