/**
 * Applies the zoom and the hidden series of the panel to a chart. The plot, its table and all saved files are made from
 * the result, so they agree.
 */
import type { ChartModel, HeatmapModel, SeriesChartModel } from '../../api/report.ts';

type Place = number | string;
type Range = readonly [from: number, to: number];

/** Axes with a scale have a range in base units; axes with labels have a list of the visible ones. */
export interface Zoom {
  readonly x?: Range;
  readonly y?: Range;
  /** Bars, or columns of a heatmap. */
  readonly places?: readonly Place[];
  /** Rows of a heatmap. */
  readonly rows?: readonly Place[];
}

export function zoomed(model: ChartModel, zoom: Zoom | undefined): ChartModel {
  if (!zoom || (model.kind === 'heatmap' && model.summary)) return model;
  return model.kind === 'heatmap' ? zoomedHeatmap(model, zoom) : zoomedSeries(model, zoom);
}

function zoomedHeatmap(model: HeatmapModel, { places, rows }: Zoom): HeatmapModel {
  const { x, y, cells, facets } = model;
  const isColumn = (_: unknown, i: number): boolean => places?.includes(x.values[i]) ?? true;
  const isRow = (_: unknown, i: number): boolean => rows?.includes(y.values[i]) ?? true;
  const visible = (all: HeatmapModel['cells']) => all.filter(isRow).map((row) => row.filter(isColumn));
  return {
    ...model,
    x: { ...x, values: x.values.filter(isColumn) },
    y: { ...y, values: y.values.filter(isRow) },
    cells: visible(cells),
    ...(facets && {
      facets: { ...facets, plots: facets.plots.map((plot) => ({ ...plot, cells: visible(plot.cells) })) },
    }),
  };
}

function zoomedSeries(model: SeriesChartModel, { x, y, places }: Zoom): SeriesChartModel {
  const ranged = { ...model, x: { ...model.x, ...(x && { range: x }) }, y: { ...model.y, ...(y && { range: y }) } };
  if (!places) return ranged;
  const isVisible = (at: Place | undefined): boolean => at === undefined || places.includes(at);
  return {
    ...ranged,
    series: model.series.map((series) => ({ ...series, points: series.points.filter((point) => isVisible(point.x)) })),
    ...(model.places && { places: model.places.filter(isVisible) }),
    ...(model.unreached && { unreached: model.unreached.filter((mark) => isVisible(mark.x)) }),
  };
}

export function withHidden(model: SeriesChartModel, hidden: ReadonlySet<string>): SeriesChartModel {
  if (!model.series.some(({ name }) => hidden.has(name))) return model;
  const series = model.series.map((one) =>
    hidden.has(one.name) ? { ...one, points: [], isHidden: true as const } : one,
  );
  if (model.timeline) {
    // A timeline keeps all its rows and its time axis.
    const points = model.series.flatMap((one) => one.points);
    const end = points.reduce((latest, { high = 0 }) => Math.max(latest, high), 0);
    return { ...model, series, places: [...placesOf(model)], y: { range: [0, end], ...model.y } };
  }
  // Only places without a value in any series are marked as missing.
  const [before, after] = [placesOf(model), placesOf({ series })];
  return {
    ...model,
    series,
    ...(model.places && { places: model.places.filter((place) => after.has(place) || !before.has(place)) }),
    ...(model.unreached && { unreached: model.unreached.filter((mark) => !hidden.has(mark.series)) }),
  };
}

const placesOf = ({ series }: Pick<SeriesChartModel, 'series'>): ReadonlySet<Place> =>
  new Set(series.flatMap(({ points }) => points.map(({ x }) => x)));
