import assert from 'node:assert/strict';
import fc from 'fast-check';
import { newRun, type PastRun } from '../../../../runtime/host/runs/past-run.ts';
import { describeEvicted, expiredRuns, LIMITS, type SizedRun } from '../../../../runtime/host/runs/retention.ts';

const DAY = 24 * 3600 * 1000;
const NOW = 10_000 * DAY;

/** A run that has started on day `day`. */
const sized = (day: number, changes: Partial<PastRun> = {}, bytes = 4000): SizedRun => ({
  run: {
    ...newRun({ source: '', file: '', experiment: 'e', text: '' }, new Date(day * DAY)),
    ...{ id: `r${day}`, state: 'done', seconds: 0.01 },
    ...changes,
  },
  bytes,
});
const instant = (from: number, n: number): SizedRun[] => Array.from({ length: n }, (_, i) => sized(from + i));
const expiredIds = (runs: readonly SizedRun[]): string[] => expiredRuns(runs, LIMITS, NOW).map(({ id }) => id);

describe('a full store of runs', () => {
  it('removes the oldest instant runs, and not an older training', () => {
    const expired = expiredIds([sized(0, { seconds: 5 }), ...instant(1, 230)]);
    assert.deepEqual(
      expired.sort(),
      instant(1, 31)
        .map(({ run }) => run.id)
        .sort(),
    );
  });

  it('keeps small runs beside a large one, whether that is the latest, pinned or removed', () => {
    assert.deepEqual(expiredIds([...instant(0, 20), sized(20, {}, 501e6)]), []);
    assert.deepEqual(expiredIds([...instant(0, 20), sized(20, { pinned: true }, 501e6), sized(21)]), []);
    for (const bytes of [501e6, 499.99e6])
      assert.deepEqual(expiredIds([...instant(0, 20), sized(20, { seconds: 9 }, bytes), sized(21)]), ['r20']);
  });

  it('keeps the 50 latest runs before older long ones, and names those', () => {
    const long = Array.from({ length: 151 }, (_, day) => sized(day, { seconds: 100 + day }));
    const expired = expiredRuns([...long, ...instant(200, 50)], LIMITS, NOW);
    assert.match(describeEvicted(expired) ?? '', /removed run r0 \(e, 2 min\);/);
    assert.equal(describeEvicted([sized(0, { seconds: 59 }).run]), undefined);
  });

  it('removes a deleted run after a day', () => {
    assert.deepEqual(expiredIds([sized(0, { deletedAt: NOW - 2 * DAY }), sized(1, { deletedAt: NOW - 1 })]), ['r0']);
  });

  it('never removes a kept or running run, and keeps the others within its limits', () => {
    const reasons = [
      { name: 'a' },
      { comment: 'b' },
      { pinned: true },
      { hasUnknownLabels: true },
      { state: 'running' },
    ] as const;
    const run = fc.record({
      reason: fc.option(fc.constantFrom(...reasons), { freq: 2 }),
      seconds: fc.nat(999),
      bytes: fc.nat(60),
    });
    const limits = { nRuns: 5, bytes: 100, nLatest: 2 };
    fc.assert(
      fc.property(fc.array(run, { minLength: 1, maxLength: 30, size: 'max' }), (drawn) => {
        const runs = drawn.map(({ reason, seconds, bytes }, day) => sized(day, { ...reason, seconds }, bytes));
        const expired = expiredRuns(runs, limits, NOW);
        const free = runs.filter((_, day) => !drawn[day].reason);
        assert.ok(expired.every((one) => free.some(({ run }) => run === one)));
        const staying = free.filter(({ run }) => !expired.includes(run));
        assert.ok(staying.length <= limits.nRuns);
        assert.ok(staying.slice(0, -1).reduce((sum, { bytes }) => sum + bytes, 0) <= limits.bytes);
      }),
    );
  });
});
