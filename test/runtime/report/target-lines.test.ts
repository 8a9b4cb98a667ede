import assert from 'node:assert/strict';
import type { ChartModel, SeriesChartModel } from '../../../runtime/api/report.ts';
import { drawChosen } from '../../../runtime/report/charts/chosen-chart.ts';
import { createReport } from '../../../runtime/report/create-report.ts';
import { reportOf, runOf } from './report-of.ts';

/** With a rate of 0.5, the loss is 0.5 / 4^step, and reaches the target in step 3. */
const RACE = 'train quadratic([1]) with sgd(lr) until loss <= 0.01 within 100 steps';
const ONE = [RACE, 'let lr = 0.5'];
const LINE = { name: 'target 0.01', role: 'reference', points: [0, 3].map((x) => ({ x, y: 0.01 })) };

const linesOf = (chart: ChartModel) => (chart as SeriesChartModel).series.filter(({ role }) => role);
const linesWith = async (...lines: readonly string[]) => (await reportOf(...lines)).charts.map(linesOf);

describe('the line of a target', () => {
  it('is in default and written curves of its metric, and in no other chart', async () => {
    assert.deepEqual((await linesWith(...ONE))[0], [LINE]);
    const charts = ['line(x: step, y: loss)', 'line(x: step, y: gradientNorm)', 'bar(x: lr, y: loss)'];
    assert.deepEqual(await linesWith(RACE, 'vary lr = [0.5, 0.9]', ...charts.map((one) => `chart ${one}`)), [
      [LINE],
      [],
      [],
    ]);
  });

  it('is in the curves of a column that names its metric', async () => {
    assert.deepEqual(await linesWith(...ONE, 'let error = loss', 'chart line(x: step, y: error)'), [[LINE]]);
  });

  it('is in each plot of a grid', async () => {
    const [lines] = await linesWith(RACE, 'vary lr = [0.5, 0.9]', 'chart line(x: step, y: loss, facet: lr)');
    assert.deepEqual(
      lines,
      [0, 1].map((facet) => ({ ...LINE, facet })),
    );
  });

  it('is not added to a `reference` at the same level', async () => {
    const [lines] = await linesWith(...ONE, 'chart line(x: step, y: loss, reference: 0.01, referenceTitle: "goal")');
    assert.deepEqual(
      lines.map(({ name }) => name),
      ['goal'],
    );
  });

  it('follows the choice of a metric in the panel', async () => {
    const view = await runOf(...ONE, 'chart line(x: step, y: gradientNorm)');
    const [model] = createReport(view.experiment, view.records).charts;
    assert.deepEqual(linesOf(drawChosen({ place: 0, model }, { y: 'loss' }, view)), [LINE]);
  });
});
