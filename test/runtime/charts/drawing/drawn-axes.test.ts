import assert from 'node:assert/strict';
import { seriesConfiguration } from '../../../../client/webview/charts/series-configuration.ts';
import type { Theme } from '../../../../client/webview/theme.ts';
import type { SeriesChartModel } from '../../../../runtime/api/report.ts';
import { axisTicks } from '../../../../runtime/base/units/axis-ticks.ts';
import { drawnAxes } from '../../../../runtime/charts/drawing/drawn-axes.ts';

const theme = { palette: ['#111111', '#222222'], fontSize: 13, fontFamily: 'sans-serif' } as unknown as Theme;

const model: SeriesChartModel = {
  kind: 'line',
  title: '',
  x: { label: 'l', unit: 's', scale: 'linear' },
  y: { label: 'error', unit: '', scale: 'linear' },
  series: [{ name: 'error', points: [0, 4e-7, 9e-7].map((x) => ({ x, y: 1, low: 0.5, high: 2 })) }],
  verticals: [{ name: 'limit', x: 2e-6 }],
};

describe('the axes of a chart', () => {
  it('have one unit and range for points, bands and vertical lines', () => {
    const { x } = drawnAxes(model);
    assert.equal(x.title, 'l [µs]');
    const { data, options } = seriesConfiguration(model, { theme, pixelRatio: 1 });
    const { min, max } = options!.scales!.x as { min: number; max: number };
    const drawn = data.datasets[0].data.map((point) => point.x as number);
    assert.deepEqual(
      drawn.map((one) => one.toFixed(3)),
      ['0.000', '0.400', '0.900'],
    );
    // Position of the vertical line.
    const limit = 2e-6 / x.factor;
    assert.ok(Math.abs(limit - 2) < 1e-9 && min <= 0 && max >= limit);
  });

  it('have no numbers if x has labels', () => {
    const series = [{ name: 'a', points: [{ x: 'ring', y: 3e-3 }] }];
    const { xs, y } = drawnAxes({ ...model, series, verticals: [], y: { label: 'time', unit: 's', scale: 'linear' } });
    assert.deepEqual([xs, y.title], [[], 'time [ms]']);
  });
});

describe('a logarithmic axis with a few values', () => {
  const ticksOf = (xs: readonly number[], nMost: number): readonly string[] => {
    const { x } = drawnAxes({
      kind: 'line',
      title: '',
      x: { label: 'n', unit: '', scale: 'log' },
      y: { label: 'time', unit: 's', scale: 'linear' },
      series: [{ name: 'time', points: xs.map((at) => ({ x: at, y: 1 })) }],
    });
    return axisTicks(x, xs[0], xs[xs.length - 1], nMost).map(({ label }) => label);
  };

  it('has its ticks at these values, or at every second one if there is little room', () => {
    assert.deepEqual(ticksOf([4, 8, 16, 32, 64], 6), ['4', '8', '16', '32', '64']);
    assert.deepEqual(ticksOf([4, 8, 16, 32, 64], 2), ['4', '16', '64']);
  });

  it('has round ticks if their labels would collide', () => {
    assert.deepEqual(ticksOf([1, 99, 100], 3), ['1', '10', '100']);
  });
});
