/** Charts mark runs that have not reached the condition of `until`. */
import assert from 'node:assert/strict';
import { drawCharts } from '../../../cli/text-charts/draw-charts.ts';
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { chartSvg } from '../../../runtime/charts/files/chart-svg.ts';
import { runExperiment } from '../../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { createReport } from '../../../runtime/report/create-report.ts';
import { anyExperimentOf } from '../../language/experiment-of.ts';

async function chartsOf(...lines: readonly string[]): Promise<readonly SeriesChartModel[]> {
  const experiment = await anyExperimentOf(`experiment e {
    train quadratic([1]) with sgd(lr: lr) across workers(2, computeTime: time) until loss <= 1e-3 within 20 steps
    vary lr = [0.5, 1e-3]
    vary time = [1 s, 2 s]
    ${lines.join('\n')}
  }`);
  return createReport(experiment, [...runExperiment(experiment, builtinCatalog)]).charts as readonly SeriesChartModel[];
}
const text = (chart: SeriesChartModel) => drawCharts([chart], { colors: false, width: 80 });

describe('charts of runs that have not reached their condition', () => {
  it('name them in the place of bars, and below lines and points', async () => {
    const [bars, lines, points] = await chartsOf(
      'chart bar(x: time, y: wallClock, series: lr)',
      'chart line(x: time, y: wallClock, series: lr)',
      'chart scatter(x: wallClock, y: steps, series: lr)',
    );
    assert.deepEqual(bars.unreached, [
      { series: 'lr = 0.001', x: 1 },
      { series: 'lr = 0.001', x: 2 },
    ]);
    assert.match(text(bars), /lr = 0\.001 – not reached\n/);
    assert.equal(chartSvg(bars, { isAlone: true }).split('>\u2715<').length, 3);
    const named = /Incomplete runs: lr = 0\.001, time = 1 s \(missed the target\); lr = 0\.001/;
    for (const drawn of [text(lines), chartSvg(lines, { isAlone: true }), text(points)]) assert.match(drawn, named);
    // Stored charts of earlier versions have only the places.
    assert.match(text({ ...lines, incomplete: undefined }), /\n {2}not reached: lr = 0\.001 at 1 s, 2 s\n/);
  });

  it('say so if no run has', async () => {
    const [chart] = await chartsOf('chart bar(x: time, y: wallClock[lr: 1e-3])');
    assert.match(text(chart), /\n {2}not reached: no run has met the condition of `until`\. Incomplete runs/);
  });

  it('do not mark runs that have', async () => {
    const [chart] = await chartsOf('chart bar(x: time, y: wallClock[lr: 0.5])', 'chart bar(x: time, y: elapsedTime)');
    assert.equal(chart.unreached, undefined);
  });
});
