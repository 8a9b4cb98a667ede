/** Draws the stacked bars of several runs on one scale, shortest first. */
import type { ChartModel, ChartSeries, SeriesChartModel } from '../../runtime/api/report.ts';
import { stacksOf } from '../../runtime/charts/drawing/stacked-bars.ts';

export const isStack = (model: ChartModel): model is SeriesChartModel & { readonly isStacked: true } =>
  model.kind !== 'heatmap' && model.isStacked === true && !model.timeline;

/** `runNames` has the name of each model's run. */
export function joinStacks(models: readonly SeriesChartModel[], runNames: readonly string[]): SeriesChartModel {
  const bars = models
    .flatMap((model, i) =>
      stacksOf(model).map(({ label, sum }) => ({
        model,
        label,
        sum,
        x: label ? `${runNames[i]}: ${label}` : runNames[i],
      })),
    )
    .sort((a, b) => a.sum - b.sum);
  const parts = new Map(models.flatMap(({ series }) => series.map((part) => [part.name, part] as const)));
  const series = [...parts.values()].map(
    (part): ChartSeries => ({
      ...part,
      points: bars.flatMap(({ model, label, x }) => {
        const own = model.series
          .find(({ name }) => name === part.name)
          ?.points.find((point) => String(point.x) === label);
        // A missing part has the length 0, but a missing limit has no value.
        return own || !part.role ? { x, y: own?.y ?? 0 } : [];
      }),
    }),
  );
  const [first] = models;
  const title = models.every((model) => model.title === first.title) ? first.title : `${first.y.label} by run`;
  return {
    ...first,
    title,
    series: series.sort((a, b) => Number(a.role !== undefined) - Number(b.role !== undefined)),
  };
}
