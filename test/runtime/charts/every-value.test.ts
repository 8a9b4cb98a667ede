/** With zeros, negative values and constants, every kind of chart draws each value or counts it in its note. */
import assert from 'node:assert/strict';
import { drawChartAlone } from '../../../cli/text-charts/draw-charts.ts';
import { seriesConfiguration } from '../../../client/webview/charts/series-configuration.ts';
import type { Theme } from '../../../client/webview/theme.ts';
import type { ChartDescriptor } from '../../../runtime/api/chart.ts';
import type { RandomStream } from '../../../runtime/api/random.ts';
import type { ChartModel, HeatmapModel, SeriesChartModel } from '../../../runtime/api/report.ts';
import type { Scale } from '../../../runtime/charts/build/series.ts';
import { chartNote } from '../../../runtime/charts/drawing/chart-note.ts';
import { colourScale } from '../../../runtime/charts/drawing/colour-scale.ts';
import { levelLegend } from '../../../runtime/charts/drawing/legend.ts';
import { marksOf } from '../../../runtime/charts/drawing/marks.ts';
import { valueCounts } from '../../../runtime/charts/drawing/value-counts.ts';
import { chartDrawing } from '../../../runtime/charts/files/chart-drawing.ts';
import { seriesPlot } from '../../../runtime/charts/files/series-plot.ts';
import { vegaLite } from '../../../runtime/charts/files/vega-lite.ts';
import { chartTable } from '../../../runtime/charts/tables/chart-table.ts';
import { CHART_KINDS } from '../../../runtime/plugins/chart-kinds.ts';
import { pick, seededStream } from '../../seeded.ts';
import { cases } from '../../size.ts';

const AREA = { x: 0, y: 0, width: 600, height: 300 } as const;
const THEME = { palette: ['#111111'], fontSize: 13, fontFamily: 'sans-serif' } as unknown as Theme;
const N_VALUES = 8;

interface Trial {
  readonly values: readonly number[];
  readonly isConstant: boolean;
  readonly unit: string;
  readonly scale: Scale;
  readonly xScale: Scale;
  /** The x values are consecutive integers. */
  readonly firstX: number;
}

function randomTrial(random: RandomStream): Trial {
  const size = 10 ** (20 * random.uniform() - 10);
  const sign = pick(random, [1, 1, 1, 0, -1]);
  const width = 10 ** -random.integer(10);
  const constant = (): number => sign * size * (1 + random.integer(4) * Number.EPSILON);
  const narrow = (): number => size * (1 + width * random.uniform());
  const mixed = (): number => pick(random, [1, 1, 0, -1]) * size * 1000 ** random.normal();
  const next = pick(random, [constant, narrow, mixed, mixed]);
  return {
    values: Array.from({ length: N_VALUES }, next),
    isConstant: next === constant,
    unit: pick(random, ['', 's', 'B', 'B/s']),
    scale: pick(random, ['log', 'log', 'linear']),
    xScale: pick(random, ['log', 'linear']),
    firstX: pick(random, [-1, 0, 1]),
  };
}

function chartOf(kind: ChartDescriptor, { values, unit, scale, xScale, firstX }: Trial): ChartModel {
  const isGrid = 'value' in kind.params;
  const samples = values.map((value, i) => ({
    values: isGrid ? { x: i % 4, y: i >> 2, row: i, value } : { x: firstX + i, y: value, row: i, value },
  }));
  const x = { label: 'x', unit: '', values: [0, 1, 2, 3] };
  const value = { label: 'v', unit };
  const axes = isGrid ? { y: { ...x, values: [0, 1] }, row: x, value, scale } : { y: value, xScale, yScale: scale };
  const defaults = Object.fromEntries(Object.entries(kind.params).map(([name, param]) => [name, param.default]));
  const data = { title: '', groups: [{ name: '', samples }], lists: {}, measured: [], field: null };
  return kind.build({ ...defaults, x, ...axes } as never, data);
}

const assertDistinct = (labelled: readonly { readonly label: string }[]): void =>
  assert.equal(new Set(labelled.map(({ label }) => label)).size, labelled.length, JSON.stringify(labelled));

function checkSeries(chart: SeriesChartModel, { values, scale, firstX, isConstant }: Trial): void {
  const fits = values.map((y, i) => (scale === 'linear' || y >= 0) && (chart.x.scale === 'linear' || firstX + i >= 0));
  const drawn = values.filter((_, i) => fits[i]);
  const { nNegative, nZeros } = valueCounts(chart);
  assert.equal(drawn.length + nNegative, N_VALUES);
  assert.equal(nZeros.y, scale === 'log' ? drawn.filter((y) => y === 0).length : 0);

  const { on, ticks } = seriesPlot(chart, AREA);
  const shapes = marksOf(chart, on(AREA));
  const lines = shapes.flatMap((shape) => ('lines' in shape ? shape.lines : []));
  const marks =
    chart.kind === 'bar'
      ? lines.map(([corner]) => corner)
      : shapes.flatMap((shape) => ('at' in shape ? [shape.at] : []));
  assert.equal(marks.length, drawn.length);
  marks.forEach(([x, y], i) => {
    assert.ok(x >= 0 && x <= AREA.width && y >= 0 && y <= AREA.height);
    if (nZeros.y > 0) assert.equal(y === AREA.height, drawn[i] === 0);
    if (isConstant) assert.equal(y, marks[0][1]);
  });
  assertDistinct(ticks.y);

  const { data } = seriesConfiguration(chart, { theme: THEME, pixelRatio: 1 }).data.datasets[0];
  const { encoding, data: rows } = JSON.parse(JSON.stringify(vegaLite([chart], ''))).layer[0];
  const inVega: (number | null)[] = rows.values.map((row: Record<string, number | null>) => row[encoding.y.field]);
  const nSegments = (all: readonly boolean[]): number => all.filter((isOn, i) => isOn && !all[i - 1]).length;
  for (const heights of [data.map(({ y }) => y), inVega]) {
    const isOn = heights.map((y) => Number.isFinite(y) && (scale === 'linear' || Number(y) > 0));
    assert.equal(isOn.filter(Boolean).length, drawn.length);
    assert.equal(nSegments(isOn), nSegments(fits));
    if (isConstant) assert.ok(new Set(heights.filter(Number.isFinite)).size <= 1);
  }
  if (chart.kind === 'line') assert.equal(lines.length, nSegments(fits));
}

function checkHeatmap(chart: HeatmapModel, { values, isConstant }: Trial): void {
  const { share, ticks } = colourScale(chart);
  const shares = values.flatMap((value) => share(value) ?? []);
  const { nNegative, nZeros } = valueCounts(chart);
  assert.equal(shares.length + nNegative, N_VALUES);
  if (nZeros.value > 0) assert.equal(shares.filter((one) => one === 0).length, nZeros.value);
  if (isConstant) assert.ok(new Set(shares).size <= 1);
  assert.ok(ticks(5).every((tick) => tick.share > -0.001 && tick.share < 1.001));
  assertDistinct(ticks(5));
}

function checkContours(chart: SeriesChartModel, { values, scale, isConstant }: Trial): void {
  assert.equal(valueCounts(chart).nNegative, scale === 'log' ? values.filter((value) => value < 0).length : 0);
  assertDistinct(levelLegend(chart));
  if (!isConstant) return;
  assert.deepEqual(chart.contours?.levels, []);
  assert.ok(chartNote(chart).includes(String(N_VALUES)));
}

/** Every output has the note, and no position that is not a number. */
function checkOutputs(chart: ChartModel, { values }: Trial): void {
  assert.deepEqual(
    chartTable(chart).rows.map((row) => row[2]),
    values,
  );
  const note = chartNote(chart);
  const { nNegative, nZeros } = valueCounts(chart);
  for (const count of [nNegative, ...Object.values(nZeros)]) assert.ok(count < 2 || note.includes(String(count)));
  const { shapes } = chartDrawing(chart, true);
  assert.ok(shapes.flatMap((shape) => ('at' in shape ? shape.at : shape.lines.flat(2))).every(Number.isFinite));
  const figure = shapes.map((shape) => ('text' in shape ? shape.text : '')).join(' ');
  for (const text of [
    figure,
    drawChartAlone(chart, { colors: false, width: 400 }),
    JSON.stringify(vegaLite([chart], '')),
  ]) {
    assert.ok(text.includes(note), text);
    assert.doesNotMatch(text, /NaN|Infinity|undefined/);
  }
}

describe('each value is drawn or counted', () => {
  // A network has no expressions, and colours its cables like a linear heatmap.
  for (const kind of CHART_KINDS.filter(({ drawsNetwork }) => !drawsNetwork)) {
    it(`by \`${kind.name}\``, () => {
      const random = seededStream(kind.name);
      for (let i = 0; i < cases(200); i++) {
        const trial = randomTrial(random);
        const chart = chartOf(kind, trial);
        checkOutputs(chart, trial);
        if (chart.kind === 'heatmap') checkHeatmap(chart, trial);
        else if (chart.contours) checkContours(chart, trial);
        else checkSeries(chart, trial);
      }
    });
  }
});
