/** Bars and ticks of logarithmic axes, and crowded labels, in saved figures. */
import assert from 'node:assert/strict';
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { chartScale } from '../../../runtime/base/units/chart-scale.ts';
import { withinLimits } from '../../../runtime/charts/drawing/axis-limits.ts';
import { axes, axisRoom } from '../../../runtime/charts/files/axes.ts';
import { FONT } from '../../../runtime/charts/files/figure-size.ts';
import { seriesPlot } from '../../../runtime/charts/files/series-plot.ts';
import { positionEncoding } from '../../../runtime/charts/files/vega-lite-scales.ts';
import { seededStream } from '../../seeded.ts';

const AREA = { x: 0, y: 0, width: 300, height: 100 };

const barsOf = (heights: readonly number[]): SeriesChartModel => ({
  kind: 'bar',
  title: '',
  x: { label: 'gpus', unit: '', scale: 'linear' },
  y: { label: 'time', unit: 's', scale: 'log' },
  series: [{ name: '', points: heights.map((y, i) => ({ x: `allocationOfGpus${i}`, y })) }],
});

describe('a logarithmic axis', () => {
  it('has at least three different labels in any range', () => {
    const random = seededStream('logarithmic ticks');
    for (let k = 0; k < 600; k++) {
      const from = 10 ** (random.integer(1000) / 100);
      const to = from * 10 ** (10 ** (random.integer(1000) / 300 - 2));
      const nMost = 1 + (k % 7);
      const ticks = chartScale({ label: '', unit: ['', 's', 'B'][k % 3], scale: 'log' }, [from, to]).ticks(nMost);
      const { size } = new Set(ticks.map(({ label }) => label));
      assert.ok(size >= 3 && size <= Math.max(4, nMost), `${size} of ${nMost} from ${from} to ${to}`);
      assert.ok(ticks.every(({ share }) => Math.abs(share - 0.5) < 0.501));
    }
  });

  it('gives the shortest bar a tenth of its height, also in Vega-Lite', () => {
    for (const heights of [[20.18e-6, 0.011], [1, 10], [5], [5, 5.01], [1e-30, 1e5]]) {
      const plain = barsOf(heights);
      const limited = withinLimits({ ...plain, y: { ...plain.y, limits: { max: Math.max(...heights) } } });
      for (const chart of [plain, limited]) {
        const { on, ticks } = seriesPlot(chart, AREA);
        assert.ok(on(AREA).y(heights[0]) <= 90 && ticks.y.length >= 3, `${heights}`);
        const { scale, axis } = JSON.parse(JSON.stringify(positionEncoding(chart).channel('y')));
        const [from, to] = scale.domain;
        assert.ok(Math.log(heights[0] / from) >= Math.log(to / from) / 10 && axis.values.length >= 3, `${heights}`);
      }
    }
  });

  it('has three ticks around a constant line', () => {
    assert.ok(seriesPlot({ ...barsOf([7, 7]), kind: 'line' }, AREA).ticks.y.length >= 3);
  });
});

describe('rotated labels', () => {
  it('do not overlap, and are left out only if they lack the room', () => {
    for (const nBars of [12, 25, 46, 460]) {
      for (const width of [360, 744, 860]) {
        const { ticks } = seriesPlot(barsOf(Array(nBars).fill(1)), { width, height: 200 });
        const { left, right, labels } = axisRoom(ticks, width);
        const shapes = axes(ticks, { ...AREA, width: width - left - right }, labels);
        const turned = shapes.flatMap((shape) => ('text' in shape && shape.turn ? [shape] : []));
        const [first, second] = turned;
        const distance = (second.at[0] - first.at[0]) * Math.sin((first.turn! * Math.PI) / 180);
        assert.ok(distance >= FONT, `${nBars} labels in ${width} px`);
        if (nBars * FONT < width - 70) assert.equal(turned.length, nBars);
      }
    }
  });
});
