/** Marks charts and tables that are saved before all runs have finished. */
import type { ExperimentReport, SeriesChartModel } from '../../api/report.ts';

export function markUnfinished<Chart extends Pick<SeriesChartModel, 'title' | 'unfinished'>>(
  chart: Chart,
  { progress }: ExperimentReport,
): Chart {
  const { done, total } = progress;
  if (done >= total || chart.unfinished) return chart;
  return { ...chart, title: `${chart.title} (unfinished: ${done} of ${total} runs)`.trim() };
}
