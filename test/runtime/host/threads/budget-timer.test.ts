import assert from 'node:assert/strict';
import { type BudgetClock, startBudgetTimer } from '../../../../runtime/host/threads/budget-timer.ts';

const HOUR = 3_600_000;

/** The number of ticks until a budget is spent. `intervalAt` gives the ms and the processor ms before each. */
function countTicks(seconds: number, intervalAt: (tick: number) => readonly [number, number]): number {
  const time = { now: 0, computed: 0 };
  const ticks = new Set<() => void>();
  const clock: BudgetClock = {
    monotonic: { now: () => time.now },
    processorTime: () => time.computed,
    every(interval, tick) {
      assert.ok(interval < 2 ** 31);
      ticks.add(tick);
      return () => ticks.delete(tick);
    },
  };
  let nCalls = 0;
  startBudgetTimer(seconds, () => nCalls++, clock);
  let nTicks = 0;
  while (ticks.size > 0) {
    const [elapsed, computed] = intervalAt(nTicks++);
    time.now += elapsed;
    time.computed += computed;
    for (const tick of ticks) tick();
  }
  assert.equal(nCalls, 1);
  return nTicks;
}

describe('the time budget of a search', () => {
  it('counts the time in which the process waits for others', () => {
    assert.equal(
      countTicks(20, () => [50, 0]),
      400,
    );
  });

  it('loses at most a quarter of a second in a suspension', () => {
    assert.equal(
      countTicks(20, (tick) => [tick === 3 ? HOUR : 50, 0]),
      396,
    );
  });

  it('lasts for weeks, and counts long computations on several threads once', () => {
    assert.equal(
      countTicks(60 * 86_400, () => [HOUR, 4 * HOUR]),
      60 * 24,
    );
  });
});
