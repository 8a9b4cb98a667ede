/** What bands, zooms and grids do to the axes of a chart. */
import assert from 'node:assert/strict';
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { extent } from '../../../runtime/base/numbers/extent.ts';
import { drawnAxes } from '../../../runtime/charts/drawing/drawn-axes.ts';
import { sampleOf } from '../../../runtime/charts/drawing/legend.ts';
import { isOutOfView } from '../../../runtime/charts/drawing/out-of-view.ts';
import { zoomed } from '../../../runtime/charts/drawing/shown-chart.ts';
import { smoothed } from '../../../runtime/charts/drawing/smooth.ts';
import { valueCounts } from '../../../runtime/charts/drawing/value-counts.ts';
import { reportOf } from '../report/report-of.ts';

const AXIS = { label: 'step', unit: '', scale: 'linear' } as const;
const diagonal = (end: number) => [0, end].map((x) => ({ x, y: x }));
const RERUN: SeriesChartModel = {
  kind: 'line',
  title: '',
  x: AXIS,
  y: AXIS,
  series: [
    { name: 'loss', points: diagonal(10) },
    { name: 'earlier run', role: 'earlier', like: 0, points: diagonal(100) },
  ],
};

describe('the visible range of a chart', () => {
  it('is reported if no line or bar of the current run passes through it', () => {
    assert.equal(isOutOfView(RERUN), false);
    assert.equal(isOutOfView(zoomed(RERUN, { x: [50, 100] })), true);
    assert.equal(isOutOfView(zoomed(RERUN, { x: [4, 6], y: [4, 6] })), false);
    assert.equal(isOutOfView(zoomed(RERUN, { x: [4, 6], y: [7, 9] })), true);
    assert.equal(isOutOfView(zoomed({ ...RERUN, kind: 'bar' }, { places: [10], y: [4, 6] })), false);
    assert.equal(isOutOfView(zoomed({ ...RERUN, kind: 'bar' }, { places: [100], y: [4, 6] })), true);
  });

  it('can show only an earlier curve, whose legend entry has its colour', () => {
    assert.deepEqual(
      sampleOf(RERUN, 1).map((shape) => 'stroke' in shape && shape.stroke?.ink),
      [{ series: 0 }],
    );
  });

  it('ends with the range of the metric, unless the band belongs to a difference', async () => {
    const { charts } = await reportOf(
      'train softmaxRegression(digits, batch: 8) with sgd(10) for 14 steps',
      'repeat 2',
      'measure trace(every: 2)',
      ...['testAccuracy', '1 - testAccuracy', 'loss', 'loss - loss / 2'].map((y) => `chart line(x: step, y: ${y})`),
    );
    const [accuracy, error, loss, difference] = (charts as SeriesChartModel[]).map((chart) =>
      extent(drawnAxes(chart).ys),
    );
    assert.deepEqual([accuracy, error, loss[0]], [[0, 1], [0, 1], 0]);
    assert.ok(difference[0] < 0);
  });

  it('has the zeros of a curve in a grid, with limits and with smoothing', async () => {
    // With lr = 1, the loss is 0 from step 1 on.
    const { charts } = await reportOf(
      'train quadratic(1) with sgd(lr) for 10 steps',
      'vary lr = [0.5, 1]',
      'measure trace(every: 1)',
      'chart line(x: step, y: loss, facet: lr, yScale: log, yMin: 0.001)',
    );
    assert.equal(valueCounts(smoothed(charts[0], 0.5, new Set())).nZeros.y, 10);
  });
});
