import assert from 'node:assert/strict';
import { checkWarmUpLength } from '../../../runtime/plugins/schedules/check-length.ts';

describe('a warm-up', () => {
  it('gets a warning only if it is longer than the run', () => {
    const countWarnings = (steps: number): number =>
      checkWarmUpLength('steps', steps, { length: { steps: 100, isExact: true } }).length;
    assert.deepEqual([99, 100, 101].map(countWarnings), [0, 0, 1]);
  });
});
