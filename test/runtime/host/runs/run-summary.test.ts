/** The main metric of a stored run, and the order of rows by it. */
import assert from 'node:assert/strict';
import type { RunRow } from '../../../../runtime/host/runs/run-rows.ts';
import { mainMetric } from '../../../../runtime/host/runs/run-summary.ts';
import { ORDERS } from '../../../../runtime/host/runs/selection/orders.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { runOf } from '../../report/report-of.ts';

describe('the main metric of a stored run', () => {
  it('omits a point that has only some of its seeds', async () => {
    const { experiment, records } = await runOf(
      'train quadratic([1], noise: 0.01) with sgd(lr) for 2 steps',
      'vary lr = [0.1, 0.9]',
      'repeat 2',
    );
    const lastResult = records.findLastIndex(({ type }) => type === 'summary');
    const whole = mainMetric(createReport(experiment, records))!;
    const partial = mainMetric(createReport(experiment, records.slice(0, lastResult)))!;
    assert.ok(whole.best < whole.worst);
    assert.deepEqual([partial.best, partial.worst], [whole.worst, whole.worst]);
  });

  it('puts the better row first, in either direction', () => {
    for (const isHigherBetter of [false, true]) {
      const rows = [2, 1, 3].map(
        (value) => ({ metric: { name: 'score', unit: '', best: value, worst: value, isHigherBetter } }) as RunRow,
      );
      for (const order of [ORDERS.best, ORDERS.worst]) {
        const values = rows.toSorted(order).map(({ metric }) => metric?.best);
        assert.deepEqual(values, isHigherBetter ? [3, 2, 1] : [1, 2, 3]);
      }
    }
  });
});
