/** Draws unfinished runs in the charts of their experiment, as runs that have a curve but no final values. */
import type { Experiment } from '../../api/plan.ts';
import type { ChartModel, SeriesChartModel } from '../../api/report.ts';
import type { FailureRecord, RunRecord } from '../../api/run.ts';
import type { UnfinishedRecord } from '../../api/unfinished.ts';

/** In the order of the sweep. */
export function unfinishedIn({ name, search }: Experiment, records: readonly RunRecord[]): readonly UnfinishedRecord[] {
  const runs = records.filter((record) => record.type === 'unfinished').filter(({ experiment }) => experiment === name);
  return search ? runs : runs.sort((a, b) => a.point - b.point || a.repeat - b.repeat);
}

/**
 * The runs that the charts of a sweep draw: one of each point that has no result yet. A mean with finished seeds would
 * end where the unfinished seed is.
 */
export function firstOfPoints(
  runs: readonly UnfinishedRecord[],
  records: readonly RunRecord[],
): readonly UnfinishedRecord[] {
  const taken = new Set(records.flatMap((one) => (one.type === 'summary' || one.type === 'failure' ? one.point : [])));
  return runs.filter(({ point }, i) => !taken.has(point) && runs[i - 1]?.point !== point);
}

/** Charts draw a failed run up to its failure. */
export const asFailure = (run: UnfinishedRecord): FailureRecord => ({ ...run, type: 'failure', code: '', message: '' });

export const isLive = (runs: readonly UnfinishedRecord[]): boolean =>
  runs.some(({ state }) => state === 'running' || state === 'ended');

const withMark = (name: string): string => (name ? `${name}, unfinished` : 'unfinished');

/**
 * Marks the series that the chart of the `finished` runs lacks. While the experiment runs, they keep their names, by
 * which the panel hides them.
 */
export function marked(
  chart: SeriesChartModel,
  finished: ChartModel | undefined,
  runs: readonly UnfinishedRecord[],
): SeriesChartModel {
  const before = finished?.kind === 'line' ? finished.series : [];
  const whole = new Set(before.filter(({ points }) => points.length > 0).map(({ name, facet }) => `${facet} ${name}`));
  const series = chart.series.map((one) =>
    isLive(runs) || one.role || one.points.length === 0 || whole.has(`${one.facet} ${one.name}`)
      ? one
      : {
          ...one,
          name: withMark(one.name),
          ...(one.look && { look: { ...one.look, label: withMark(one.look.label) } }),
        },
  );
  const { sentences: _, ...drawn } = chart;
  return { ...drawn, title: `${chart.title} (unfinished)`.trim(), series, unfinished: 'some' };
}
