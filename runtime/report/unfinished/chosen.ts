/** Draws a chart with options chosen in the panel, and with the unfinished runs if it still shows curves. */
import type { ChartChoice } from '../../api/chart.ts';
import type { ChartModel } from '../../api/report.ts';
import type { RunRecord } from '../../api/run.ts';
import { isCurveChart } from '../../charts/drawing/is-curve.ts';
import { drawChosen, type WrittenChart } from '../charts/chosen-chart.ts';
import type { View } from '../search/views.ts';
import { firstOfPoints, marked, unfinishedIn } from './curves.ts';

const NO_FINAL_VALUES = 'This chart shows final values, and no run has finished.';

export function drawChosenWithUnfinished(chart: WrittenChart, choice: ChartChoice, view: View): ChartModel {
  const { experiment, records } = view;
  const finished = drawChosen(chart, choice, view);
  const runs = unfinishedIn(experiment, records);
  const added = experiment.search ? [] : firstOfPoints(runs, records);
  if (added.length === 0 || finished.kind === 'heatmap' || finished.unfinished) return finished;
  const curves = added.map((run): RunRecord => ({ ...run, type: 'summary', metrics: {} }));
  const drawn = isCurveChart({ ...finished, kind: 'line', draw: choice.draw })
    ? drawChosen(chart, choice, { experiment, records: [...records, ...curves] })
    : finished;
  if (drawn.kind === 'heatmap') return drawn;
  if (drawn.series.every(({ points }) => points.length === 0) && !records.some(({ type }) => type === 'summary'))
    return { ...finished, note: NO_FINAL_VALUES };
  return drawn === finished ? finished : marked(drawn, finished, runs);
}
