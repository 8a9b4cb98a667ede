/** Which trials the answer and the charts of a search show, and what it says without any. */
import assert from 'node:assert/strict';
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { reportOf } from './report-of.ts';

describe('the best trials of a search', () => {
  it('have the smallest of tied settings, also in a range', async () => {
    const { rows, searches } = await reportOf(
      'train quadratic([1]) with sgd(lr) until loss <= 0.4 within 5 steps',
      'search lr = 0.2 .. 1.8',
      'minimize steps within 8 runs',
    );
    assert.deepEqual([...new Set(rows.map(({ steps }) => steps))], [1]);
    const smallest = Math.min(...rows.map(({ lr }) => Number(lr)));
    assert.notEqual(rows[0].lr, smallest);
    assert.equal(searches?.[0].best[0].axes.lr, smallest);
  });

  it('are drawn by a chart of the tuned setting', async () => {
    const { charts } = await reportOf(
      'train quadratic([curvature]) with sgd(lr) for 3 steps',
      'vary curvature = [1, 2, 4]',
      'search lr = [0.1, 0.25, 0.5, 1]',
      'minimize loss',
      'let product = lr * curvature',
      'chart line(x: curvature, y: lr)',
      'chart bar(x: curvature, y: product)',
      'chart scatter(x: curvature, y: lr)',
      'chart line(x: lr, y: loss)',
    );
    const [line, bar, scatter, overRates] = (charts as SeriesChartModel[]).map(({ series }) =>
      series.flatMap(({ points }) => points.map(({ y }) => y)),
    );
    assert.deepEqual(line, [1, 0.5, 0.25]);
    assert.deepEqual(bar, [1, 1, 1]);
    assert.deepEqual([scatter.length, overRates.length], [12, 12]);
  });

  it('are missing because of divergence, which the answer says', async () => {
    const answerOf = async (...lines: readonly string[]) => (await reportOf(...lines, 'minimize loss')).answer!.text;
    const train = 'train quadratic([1]) with';
    assert.match(
      await answerOf(`${train} rule(lr) for 200 steps`, 'vary rule = [sgd, momentum]', 'search lr = [100, 1000]'),
      /^There is no best point: all 4 runs diverged\./,
    );
    assert.match(
      await answerOf(`${train} sgd(lr) until loss <= 1e-9 within 200 steps`, 'search lr = [0.001, 1000]'),
      /no run has reached its condition, and 1 of 2 runs diverged/,
    );
  });
});
