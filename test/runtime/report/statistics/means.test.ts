import assert from 'node:assert/strict';
import { reportOf } from '../report-of.ts';

describe('a metric with the same value in every seed', () => {
  it('has exactly this mean, and no deviation', async () => {
    // The sum of three times 0.76, divided by 3, is 0.7600000000000001.
    const { expectations } = await reportOf(
      'optimizer o { x = x - 0.1 * gradient\nmeasure share = 0.76 }',
      'train quadratic(dimension: 4, noise: 0.5) with o for 2 steps',
      'repeat 3',
      'expect share == 0.76',
      'expect mean(share) <= 0.76',
      'expect std(share) == 0',
    );
    assert.deepEqual(
      expectations.map(({ passed }) => passed),
      [true, true, true],
    );
  });
});
