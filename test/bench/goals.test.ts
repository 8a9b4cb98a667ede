import assert from 'node:assert/strict';
import { exitCodeOf, verdictOf } from './goals.ts';

describe('the verdicts of the benchmark', () => {
  it('distinguish an open goal from a regression, a failed measurement and a missing peer', () => {
    const ratios = [1, 1.01, 2, 3, Number.NaN, undefined];
    const verdicts = (recorded?: number): string => ratios.map((ratio) => verdictOf(ratio, recorded)).join(' ');
    assert.equal(verdicts(), 'met MISSED MISSED MISSED MISSED skipped');
    assert.equal(verdicts(2), 'met open open MISSED MISSED skipped');
  });

  it('give the exit code 0 only if no goal is missed', () => {
    assert.equal(exitCodeOf(['met', 'skipped']), 0);
    assert.equal(exitCodeOf(['open', 'met']), 2);
    assert.equal(exitCodeOf(['MISSED', 'open']), 1);
  });
});
