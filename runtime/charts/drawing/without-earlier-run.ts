/** The panel draws the previous run below the current one. A saved figure leaves it out, unless it is asked for. */
import type { ChartModel } from '../../api/report.ts';

/** The name of its series. A run that the user has selected for comparison has another. */
export const EARLIER_RUN = 'earlier run';

/** Returns `chart` itself if it has no such series. */
export function withoutEarlierRun(chart: ChartModel): ChartModel {
  if (chart.kind === 'heatmap') return chart;
  const series = chart.series.filter(({ name, role }) => role !== 'earlier' || name !== EARLIER_RUN);
  return series.length === chart.series.length ? chart : { ...chart, series };
}
