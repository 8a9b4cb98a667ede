import assert from 'node:assert/strict';
import type { ChartSeries, SeriesChartModel } from '../../../../runtime/api/report.ts';
import { joinFacets } from '../../../../runtime/charts/drawing/facets.ts';
import { levelLegend, sampleOf, seriesLegend } from '../../../../runtime/charts/drawing/legend.ts';

const axis = (label: string, unit = '') => ({ label, unit, scale: 'linear' as const });
const points = [{ x: 1, y: 2 }];
const chart = (kind: SeriesChartModel['kind'], ...series: readonly ChartSeries[]): SeriesChartModel => ({
  kind,
  title: '',
  x: axis('n'),
  y: axis('loss'),
  series,
});
const inksOf = (model: SeriesChartModel, index: number) =>
  sampleOf(model, index).flatMap((shape) =>
    'text' in shape ? [] : [shape.stroke?.ink, shape.fill?.ink].filter((ink) => ink !== undefined),
  );

describe('legend of a chart', () => {
  it('has an entry per name, with the index of its series', () => {
    const model = chart(
      'line',
      { name: 'a', points },
      { name: '', points },
      { name: 'b', points },
      { name: 'a', points },
    );
    assert.deepEqual(
      seriesLegend(model).map(({ name, series }) => [name, series]),
      [
        ['a', 0],
        ['b', 2],
      ],
    );
  });

  it('names a quantity in words', () => {
    const model = chart('line', ...['loss', 'testLoss'].map((quantity) => ({ name: quantity, quantity, points })));
    assert.deepEqual(
      seriesLegend(model).map(({ label }) => label),
      ['loss', 'test loss'],
    );
  });

  it('names the plots of a grid in which a tuned setting differs', () => {
    const plot = (title: string, ...series: readonly ChartSeries[]) => ({
      value: title,
      model: { ...chart('line', ...series), title },
    });
    const tuned = (name: string, lr: string): ChartSeries => ({ name, points, chosen: { lr } });
    const grid = joinFacets('', 'data', [
      plot('dense', tuned('sgd', '2'), tuned('adam', '1')),
      plot('sparse', tuned('sgd', '8'), tuned('adam', '1'), tuned('lion', '4')),
    ]);
    assert.deepEqual(
      seriesLegend(grid).map(({ label }) => label),
      ['sgd (lr = 2 for dense and 8 for sparse)', 'adam (lr = 1)', 'lion (lr = 4 for sparse)'],
    );
  });

  it('samples have the colour of their series in every form', () => {
    for (const kind of ['line', 'bar', 'scatter'] as const) {
      const inks = inksOf(chart(kind, { name: 'a', points }, { name: 'b', points }), 1);
      assert.ok(inks.length > 0 && inks.every((ink) => JSON.stringify(ink) === '{"series":1}'), kind);
    }
  });

  it('the sample of an earlier run has the colour of its line, or none if it has several', () => {
    const earlier = { name: 'earlier run', role: 'earlier', like: 0, points } as const;
    assert.deepEqual(inksOf(chart('line', { name: 'a', points }, earlier), 1), [{ series: 0 }]);
    const two = chart('line', { name: 'a', points }, { name: 'b', points }, earlier, { ...earlier, like: 1 });
    assert.deepEqual(inksOf(two, 2), ['text']);
  });

  it('contours are named by their values', () => {
    const levels = [1e-3, 2e-3].map((level) => ({ level, rings: [] }));
    const model = { ...chart('scatter'), contours: { value: axis('time', 's'), levels } };
    assert.deepEqual(
      levelLegend(model).map(({ name }) => name),
      ['1 ms', '2 ms'],
    );
  });
});
