/** Chooses the chart below the table of the answer. All charts keep their numbers. */
import type { ChartModel, ExperimentReport } from '../../api/report.ts';

/** With more conditions, the curves of all points are too many to compare. */
const FEW_CONDITIONS = 2;

/** Its index among `charts`. */
export function leadingChart(
  charts: readonly ChartModel[],
  { comparison, searches = [] }: Pick<ExperimentReport, 'comparison' | 'searches'>,
): number {
  const hasManyConditions = Number(comparison?.criteria[0].nConditions) > FEW_CONDITIONS;
  const ofCriterion = hasManyConditions ? charts.findIndex(({ criterion }) => criterion) : -1;
  if (ofCriterion >= 0) return ofCriterion;
  // The chart over the learning rate shows the seed that chose, which can contradict the fresh seeds of the table.
  if (searches.some(({ best }) => best[0]?.fresh)) return 0;
  return Math.max(
    0,
    charts.findIndex((chart) => chart.kind !== 'heatmap' && chart.placement === 'first'),
  );
}
