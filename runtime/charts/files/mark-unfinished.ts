/** Marks charts and tables that are saved before all runs have finished. */
import type { ChartModel, ExperimentReport } from '../../api/report.ts';

export function markUnfinished<Chart extends ChartModel>(chart: Chart, { progress }: ExperimentReport): Chart {
  const { done, total } = progress;
  const isMarked = chart.kind !== 'heatmap' && chart.unfinished;
  if (done >= total || isMarked) return chart;
  return { ...chart, title: `${chart.title} (unfinished: ${done} of ${total} runs)`.trim() };
}
