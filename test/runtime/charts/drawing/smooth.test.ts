import assert from 'node:assert/strict';
import type { SeriesChartModel } from '../../../../runtime/api/report.ts';
import { smoothed } from '../../../../runtime/charts/drawing/smooth.ts';

function valuesOf(scale: 'linear' | 'log', values: readonly number[]): number[][] {
  const chart: SeriesChartModel = {
    kind: 'line',
    title: 'loss',
    x: { label: 'step', unit: '', scale: 'linear' },
    y: { label: 'loss', unit: '', scale },
    series: [{ name: 'a', points: values.map((y, x) => ({ x, y })) }],
  };
  const { series } = smoothed(chart, 0.5, new Set()) as SeriesChartModel;
  return series.map(({ points }) => points.map(({ y }) => Number(y.toPrecision(12))));
}

describe('a smoothed curve', () => {
  it('is the weighted mean of the values so far, followed by the raw curve', () => {
    assert.deepEqual(valuesOf('linear', [3, 6, 12]), [
      [3, 5, 9],
      [3, 6, 12],
    ]);
  });

  it('is their geometric mean on a logarithmic axis', () => {
    assert.deepEqual(valuesOf('log', [1000, 1])[0], [1000, 10]);
  });
});
