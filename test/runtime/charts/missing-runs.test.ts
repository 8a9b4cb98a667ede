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
});
