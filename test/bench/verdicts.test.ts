import assert from 'node:assert/strict';
import type { Row } from './rows.ts';
import { judge } from './verdicts.ts';

/** Each pair has the value now and in the previous release. */
function verdictOf(more: Partial<Row>, ...pairs: readonly (readonly number[])[]): string {
  const rowsOf = (value?: number): Row[] => (value === undefined ? [] : [{ name: 'a row', unit: 's', value, ...more }]);
  const [row] = judge(pairs.map(([now, before]) => ({ now: rowsOf(now), before: rowsOf(before) })));
  return [row.missesGoal && 'missed', row.isRegression && 'regression'].filter(Boolean).join();
}

describe('the verdicts of the benchmark', () => {
  it('list a missed goal, however small the gap and whatever the previous release took', () => {
    assert.equal(verdictOf({ goal: 1 }, [1, 1]), '');
    assert.equal(verdictOf({ goal: 1 }, [1.01, 5]), 'missed');
    assert.equal(verdictOf({ goal: 1 }, [0.9, 0.5]), 'regression');
  });

  it('report a regression only if most pairs show it', () => {
    assert.equal(verdictOf({}, [2, 1], [1.1, 1], [3, 3]), '');
    assert.equal(verdictOf({}, [2, 1], [1.5, 1], [3, 3]), 'regression');
    assert.equal(verdictOf({}, [0.002, 0.001]), '');
    assert.equal(verdictOf({}, [2]), '');
  });

  it('allow no noise at a fixed limit', () => {
    assert.equal(verdictOf({ limit: 3 }, [3, 1]), '');
    assert.equal(verdictOf({ limit: 3 }, [3.1, 4]), 'regression');
  });
});
