/** An experiment that threads finish has the records of one that stays in the calling thread. */
import assert from 'node:assert/strict';
import type { RunRecord } from '../../../../runtime/api/run.ts';
import { encodeRecord } from '../../../../runtime/base/records/encode.ts';
import { areThreadsFaster } from '../../../../runtime/host/process/hand-over.ts';
import { runHereIfShort } from '../../../../runtime/host/process/run-here.ts';
import { createRunner, type Runner } from '../../../../runtime/host/process/start-run.ts';
import { bundle } from '../../../bundles.ts';
import { analyzedInManual } from '../../../examples/analyzed-example.ts';

const TRAIN = 'train quadratic([1, 3], noise: 0.1) with sgd(lr) for 5 steps';
const TEXT = `experiment sweep {
  ${TRAIN}
  vary lr = [0.1, 0.2, 0.3]
  repeat 2
}
experiment tuned {
  ${TRAIN}
  search lr = 0.01 .. 0.5 log
  minimize loss within 8 runs
}`;

describe('an experiment that takes longer than estimated', () => {
  it('gets threads only if they save more than they cost', () => {
    assert.equal(areThreadsFaster(1200, 2, 12, 4), true);
    assert.equal(areThreadsFaster(1200, 2, 12, 1), false);
    assert.equal(areThreadsFaster(1200, 10, 12, 4), false);
    assert.equal(areThreadsFaster(200, 1, 1000, 4), false);
    assert.equal(areThreadsFaster(60_000, 11, 12, 4), false);
  });

  it('keeps its records, each once and in order', async () => {
    const { planned, issues } = await analyzedInManual(TEXT);
    assert.ok(planned, issues[0]?.message);
    const apart = createRunner({ runnerPath: bundle('runner.cjs'), execArgv: [] });
    const nReused: number[] = [];
    const watched: Runner = {
      ...apart,
      run(request, calls) {
        nReused.push(request.earlierAttempt?.trim().split('\n').length ?? 0);
        return apart.run(request, calls);
      },
    };
    const linesWith = async (experiment: string, msPerReading: number): Promise<readonly string[]> => {
      let readings = 0;
      const clock = { now: () => msPerReading * readings++ };
      const records: RunRecord[] = [];
      const runner = runHereIfShort(watched, { placementOf: () => 'quick', clock });
      await runner.run({ plan: planned.plan, experiment, jobs: 2 }, { onRecord: (record) => records.push(record) });
      return records.map(encodeRecord);
    };
    try {
      for (const { name } of planned.plan.experiments)
        assert.deepEqual(await linesWith(name, 1000), await linesWith(name, 0));
      assert.deepEqual(nReused, [1, 1]);
    } finally {
      await apart.close();
    }
  });
});
