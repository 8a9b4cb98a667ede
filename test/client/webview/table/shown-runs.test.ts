/** A click on a curve, a mark or a cell opens the run whose value is shown there. */
import assert from 'node:assert/strict';
import { type Mark, markOfCell, markOfPoint, rowOfMark } from '../../../../client/webview/table/row-of-point.ts';
import type { ChartModel, ExperimentReport } from '../../../../runtime/api/report.ts';
import { facetsOf, heatmapsOf } from '../../../../runtime/charts/drawing/facets.ts';
import { isCurveChart } from '../../../../runtime/charts/drawing/is-curve.ts';
import { reportOf } from '../../../runtime/report/report-of.ts';

/** Of a curve, only its last value. */
function marksOf(chart: ChartModel): readonly (readonly [Mark, number])[] {
  if (chart.kind === 'heatmap') {
    return heatmapsOf(chart).flatMap((plot) =>
      plot.cells.flatMap((row, r) => row.map((cell, c) => [markOfCell(plot, r, c), Number(cell)] as const)),
    );
  }
  return facetsOf(chart).flatMap((plot) =>
    plot.series.flatMap(({ points }, series) =>
      points
        .slice(isCurveChart(plot) ? -1 : 0)
        .map(({ x, y }) => [markOfPoint(plot, series, { x: 0, y, exactX: x, exactY: y }), y] as const),
    ),
  );
}

/** The charts show `factor * loss`. */
function assertOpensShownRuns(report: ExperimentReport, charts: readonly ChartModel[], factor: number): void {
  for (const chart of charts) {
    const marks = marksOf(chart);
    assert.ok(marks.length > 1, chart.title);
    for (const [mark, value] of marks) {
      const opened = factor * Number(rowOfMark(report, mark)?.loss);
      assert.ok(Math.abs(opened / value - 1) < 1e-5, `${chart.title}: shows ${value}, opens ${opened}`);
    }
  }
}

const TRAIN = 'train quadratic([c, 0.3]) with momentum(lr, mu) for 6 steps';
const AXES = ['vary c = [1, 5]', 'vary mu = [0, 0.5]'];
const RATES = 'lr = [0.01, 0.2, 0.7]';
const chartsOf = (value: string): readonly string[] => [
  `chart line(x: step, y: ${value}, series: mu)`,
  `chart bar(x: c, y: ${value}, series: mu)`,
  `chart line(x: 2 * c, y: ${value}, facet: mu)`,
  `chart heatmap(x: c, y: mu, value: ${value})`,
  `chart table(row: c, column: mu, value: ${value})`,
];

describe('the run of a mark', () => {
  for (const value of ['2 * loss[lr: 0.2]', '2 * min(loss, over: lr)', '2 * loss[lr: argmin(loss, over: lr)]']) {
    it(`is the one that ${value} selects`, async () => {
      const report = await reportOf(TRAIN, ...AXES, `vary ${RATES}`, ...chartsOf(value));
      assertOpensShownRuns(report, report.charts, 2);
    });
  }

  it('is the best trial of its search', async () => {
    const report = await reportOf(TRAIN, ...AXES, `search ${RATES}`, 'minimize loss', ...chartsOf('2 * loss'));
    assertOpensShownRuns(report, report.charts.slice(0, 5), 2);
  });

  it('has the best settings of a tuned grid', async () => {
    const train = 'train quadratic([c, 0.3]) with rule(lr) for 6 steps';
    const report = await reportOf(train, AXES[0], 'vary rule = [sgd, adam]', `vary ${RATES}`, 'minimize loss');
    assertOpensShownRuns(report, report.charts, 1);
  });

  it('is not the baseline of a ratio', async () => {
    const report = await reportOf(TRAIN, ...AXES, `vary ${RATES}`, 'chart bar(x: lr, y: loss[lr: 0.01] / loss)');
    for (const [mark] of marksOf(report.charts[0])) assert.equal(rowOfMark(report, mark)?.lr, mark.at.lr);
  });
});
