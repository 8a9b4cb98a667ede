/** When a loss counts as reached, after an average of the whole model and of a part. */
import assert from 'node:assert/strict';
import { createArrival } from '../../../../runtime/training/loop/arrival.ts';
import type { Training } from '../../../../runtime/training/loop/start-training.ts';

describe('the condition of `until`', () => {
  for (const [rows, isReached] of [
    [[1, 1], true],
    [[0, 2], false],
  ] as const) {
    it(`${isReached ? 'holds' : 'does not hold'} for the mean of the models ${rows.join(' and ')} after an average`, () => {
      const training = {
        exchanges: 'everyone',
        clock: { takeReduced: () => 'whole' },
        optimizerRun: { x: Float64Array.from(rows), nRows: 2 },
        problem: { measure: (x: Float64Array) => ({ loss: Math.abs(x[0] - 1) }) },
      } as unknown as Training;
      const loss = { name: 'loss', unit: '', doc: 'Distance to 1.', fold: 'last' } as const;
      const arrival = createArrival(training, { steps: 9, until: (metrics) => metrics.loss! < 0.5 }, [loss]);
      arrival.prepare(5, false);
      assert.equal(arrival.isReached(5, { loss: 0 }, Float64Array.of(1)), isReached);
    });
  }
});
