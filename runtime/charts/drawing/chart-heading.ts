/** The title of a chart as it is drawn. */
import type { ChartModel } from '../../api/report.ts';
import { withNamesInWords } from '../../base/text/name-in-words.ts';

/** The title that a `chart` line without one gets. */
export function titleOfAxes(chart: ChartModel): string {
  const { x, y } = chart;
  return chart.kind === 'heatmap'
    ? `${chart.value.label} over ${x.label} and ${y.label}`
    : `${y.label} over ${x.label}`;
}

export const progressTitle = (goal: string): string => `Search progress: ${goal}`;

/** A written title stays as it is. A generated one has the names of its axes in words. */
export function chartHeading(chart: ChartModel): string {
  const { title, x, y } = chart;
  const isGenerated = chart.isDefault || title.startsWith(titleOfAxes(chart)) || title === progressTitle(y.label);
  if (!isGenerated) return title;
  const labels = [x.label, y.label, ...(chart.kind === 'heatmap' ? [chart.value.label] : [])];
  return withNamesInWords(
    title,
    labels.flatMap((label) => label.split(', ')),
  );
}
