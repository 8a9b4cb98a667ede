import assert from 'node:assert/strict';
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { chartNote } from '../../../runtime/charts/drawing/chart-note.ts';
import { segmentsOf } from '../../../runtime/charts/drawing/log-scale.ts';
import { reportsOfText } from '../../language/semantics/functions/reports-of-text.ts';

describe('a line over a sweep', () => {
  it('has a gap and a note where a run has diverged', async () => {
    const [{ charts }] = await reportsOfText(`experiment e {
  train quadratic([1]) with sgd(if k == 3 then 10 else k / 1000) for 2000 steps
  vary k = 1 .. 5
  chart line(x: k, y: loss, yScale: log)
}`);
    const chart = charts[0] as SeriesChartModel;
    const segments = segmentsOf(chart.series[0].points, chart);
    assert.deepEqual(
      segments.map((points) => points.map(({ x }) => x).join()),
      ['1,2', '4,5'],
    );
    assert.match(chartNote(chart), /diverged/);
  });

  it('has a gap and a note at the pole of a column', async () => {
    const [{ charts }] = await reportsOfText(`experiment e {
  allreduce 1 MiB on ring(n, bandwidth: 1 GB/s) using ring
  vary n = 2 .. 6
  let pole = time / (n - 4) ^ 2
  chart line(x: n, y: pole)
}`);
    const chart = charts[0] as SeriesChartModel;
    assert.equal(segmentsOf(chart.series[0].points, chart).length, 2);
    assert.equal(chartNote(chart), '1 point has no value.');
  });
});
