import assert from 'node:assert/strict';
import { judgeRepeated, verdictOf } from './goals.ts';

describe('the verdicts of the benchmark', () => {
  it('distinguish an open goal from a regression, a failed measurement and a missing peer', () => {
    const ratios = [1, 1.01, 2, 3, Number.NaN, undefined];
    const verdicts = (recorded?: number): string => ratios.map((ratio) => verdictOf(ratio, recorded)).join(' ');
    assert.equal(verdicts(), 'met open MISSED MISSED MISSED skipped');
    assert.equal(verdicts(2), 'met open open MISSED MISSED skipped');
  });

  it('report a regression only if repeated runs show it beyond their noise', () => {
    const verdict = (...ratios: number[]): string => judgeRepeated('a row', ratios).verdict;
    assert.equal(verdict(2, 0.9, 0.8), 'met');
    assert.equal(verdict(2, 1.5, 0.9), 'open');
    assert.equal(verdict(1.5, 1.4, 1.6), 'MISSED');
    assert.equal(verdict(Number.NaN, 0.5, 0.5), 'MISSED');
  });
});
