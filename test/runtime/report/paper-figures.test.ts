/** Grids of heatmaps, groups of rows, ticks, and a file for each chart. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { chartScale } from '../../../runtime/base/units/chart-scale.ts';
import { colourScale } from '../../../runtime/charts/drawing/colour-scale.ts';
import { heatmapsOf } from '../../../runtime/charts/drawing/facets.ts';
import { chartCsv } from '../../../runtime/charts/files/chart-csv.ts';
import { chartSvg } from '../../../runtime/charts/files/chart-svg.ts';
import { reportLatex } from '../../../runtime/charts/files/summary-latex.ts';
import { vegaLite } from '../../../runtime/charts/files/vega-lite.ts';
import { inFolder } from '../../cli/call-cli.ts';
import { seededStream } from '../../seeded.ts';
import { reportOf } from './report-of.ts';

/** `steps` is `a + b + c`. */
const SUMS = [
  'train quadratic([1]) with sgd(0.1) for a + b + c steps',
  'vary a = [1, 2]',
  'vary b = [10, 20]',
  'vary c = [100, 200]',
];

describe('figures for papers', () => {
  it('have heatmaps on one colour scale, with one titled bar', async () => {
    const {
      charts: [grid, limited],
    } = await reportOf(
      ...SUMS,
      'chart heatmap(x: a, y: b, value: steps, facet: c, valueTitle: "Length")',
      'chart heatmap(x: a, y: b, value: steps, valueMin: 0, valueMax: 120, title: "")',
    );
    assert.ok(grid.kind === 'heatmap' && limited.kind === 'heatmap');
    assert.deepEqual(
      heatmapsOf(grid).map((plot) => [plot.title, plot.cells.flat(), colourScale(plot).range]),
      [
        ['c = 100', [111, 112, 121, 122], [111, 222]],
        ['c = 200', [211, 212, 221, 222], [111, 222]],
      ],
    );
    assert.deepEqual(chartSvg(grid, { isAlone: true }).match(/>(Length|111|222)</g), ['>Length<', '>111<', '>222<']);
    assert.match(chartCsv(grid), /^c,a,b,steps\r\n.*200,2,20,222/s);
    assert.equal(JSON.stringify(vegaLite([grid], '')).match(/"domain":\[111,222\]/g)?.length, 2);
    assert.deepEqual([limited.title, ...[60, 122].map(colourScale(limited).share)], ['', 0.5, 1]);
  });

  it('have bold values within groups of rows, or among all', async () => {
    const boldOf = async (more: string) =>
      reportLatex(await reportOf(...SUMS, `chart table(row: a, column: b, value: steps${more})`)).match(
        /(?<=boldmath )\d+|midrule/g,
      );
    assert.deepEqual(await boldOf(''), ['midrule', '111', '121', 'midrule', '211', '221']);
    assert.deepEqual(await boldOf(', compare: all'), ['midrule', '111', '121']);
  });

  it('have at least two round ticks in any range', () => {
    const random = seededStream('ticks');
    for (let k = 0; k < 300; k++) {
      const from = 10 ** (random.integer(1000) / 137 - 4);
      const to = from * 1.3 * 10 ** (random.integer(1000) / 400);
      for (const scale of ['log', 'linear'] as const) {
        const ticks = chartScale({ label: '', unit: '', scale }, [from, to])
          .ticks(2 + (k % 4))
          .map(({ label }) => Number(label.replaceAll(',', '')));
        // The third tick of a short logarithmic axis can need half a step, as in 95, 105 and 115.
        const isRound = (tick: number): boolean =>
          (scale === 'log' ? [tick, 2 * tick] : [tick]).some((one) => Number(one.toPrecision(2)) === one);
        assert.ok(ticks.length > 1 && ticks.every(isRound), `${ticks} from ${from} to ${to}`);
      }
    }
  });

  it('have no SI prefix on a plain number in Vega-Lite', async () => {
    const { charts } = await reportOf(...SUMS, 'chart line(x: a, y: loss)');
    assert.deepEqual(new Set(JSON.stringify(vegaLite(charts, '')).match(/(?<="format":")[^"]+/g)), new Set(['.6~g']));
  });

  it('get a PDF file each', () =>
    inFolder(
      {
        'a.syncline': `experiment e {\n${SUMS.join('\n')}\nchart bar(x: a, y: steps)\nchart table(row: a, value: steps) }`,
      },
      async ({ call, path }) => {
        await call(['run', 'a.syncline', '--format', 'pdf', '--out', 'out']);
        const files = ['e', 'e-1', 'e-2'].map((name) => readFileSync(`${path}/out/${name}.pdf`, 'utf8'));
        assert.deepEqual(
          files.map((text) => /\/Count (\d+)/.exec(text)?.[1]),
          ['2', '1', '1'],
        );
        assert.notEqual(files[1], files[2]);
      },
    ));
});
