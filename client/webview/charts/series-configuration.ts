/** Creates the chart.js configuration of a line, bar or scatter chart from its form and the looks of its series. */
import type { ChartConfiguration, ChartDataset } from 'chart.js';
import type { ChartPoint, ChartSeries, ContourModel, SeriesChartModel } from '../../../runtime/api/report.ts';
import { FORMS, styleOf } from '../../../runtime/charts/drawing/chart-forms.ts';
import { coveredBy } from '../../../runtime/charts/drawing/coinciding.ts';
import { thinned } from '../../../runtime/charts/drawing/decimate.ts';
import { drawnAxes } from '../../../runtime/charts/drawing/drawn-axes.ts';
import { radiusOfSize, WIDER } from '../../../runtime/charts/drawing/marks.ts';
import { isStrokes, type SeriesStyle } from '../../../runtime/charts/drawing/series-style.ts';
import type { Theme } from '../theme.ts';
import { barFill } from './bar-pattern.ts';
import { bandEnds, categoryScale, numericScale, PADDING, rangeOf, zoomOf } from './chart-scales.ts';
import { type DrawnPoint, drawnPoint, isFigure } from './chart-tooltip.ts';
import { inkColour } from './paint-shapes.ts';

export interface Drawing {
  readonly theme: Theme;
  /** Resolution of the target canvas. */
  readonly pixelRatio: number;
}

type Configuration = ChartConfiguration<'line' | 'bar', DrawnPoint[]> & { readonly type: 'line' | 'bar' };
type Dataset = ChartDataset<'line' | 'bar', DrawnPoint[]>;

export function seriesConfiguration(model: SeriesChartModel, drawing: Drawing): Configuration {
  const { theme } = drawing;
  const { isGrouped, isConnected } = FORMS[model.kind];
  const heights = model.contours?.heights;
  const nAbove = isConnected ? coveredBy(model.series, model.y) : [];
  const datasets = model.series.map((series, index): Dataset => {
    const style = styleOf(model, series, index);
    const common = { label: series.name, hidden: series.isHidden === true, data: pointsOf(series, model) };
    return style.hatch === undefined
      ? { ...common, ...points(series, style, model, theme, nAbove[index]) }
      : { ...common, ...bars(style, theme, drawing.pixelRatio, model.series.length > 1) };
  });
  return {
    type: isGrouped ? 'bar' : 'line',
    data: { datasets: heights ? [...datasets, knownHeights(heights, theme, model)] : datasets },
    options: {
      animation: false,
      responsive: true,
      maintainAspectRatio: false,
      layout: { padding: { ...PADDING } },
      interaction: isGrouped
        ? { mode: 'index', axis: 'x', intersect: false }
        : { mode: 'nearest', axis: isConnected ? 'x' : 'xy', intersect: !isConnected && !heights },
      font: { family: theme.fontFamily, size: theme.fontSize },
      scales: scalesOf(model, theme),
      plugins: {
        legend: { display: false },
        tooltip: isGrouped
          ? { filter: isFigure }
          : { ...(isConnected && { itemSort: (a, b) => b.parsed.y! - a.parsed.y! }) },
      },
    },
  };
}

function scalesOf(model: SeriesChartModel, theme: Theme) {
  const { groups, labelOf, zeroAt, xs, ys, x, y } = drawnAxes(model);
  const { fromZero, room = 0 } = FORMS[model.kind];
  // Contours fill the plot.
  const margin = model.contours ? 0 : room;
  // Otherwise, the first sample of a training would get an axis from step -1 to 1.
  const isAtStart = model.kind === 'line' && xs.every((value) => value === 0);
  const labels = new Map(groups?.map((group) => [String(group), labelOf(group)]));
  return {
    x: groups
      ? categoryScale(theme, [...labels.keys()], (key) => labels.get(key)!)
      : {
          ...numericScale(model.x, x, theme, 'width', isAtStart),
          ...rangeOf(xs, x, model.x.scale, margin),
          ...zoomOf(model.x, x),
        },
    y: {
      ...numericScale(model.y, y, theme, 'height', fromZero),
      ...(fromZero
        ? bandEnds(
            model.series.flatMap((one) => one.points),
            y,
            model.y.scale,
          )
        : rangeOf(ys, y, model.y.scale, margin)),
      ...(zeroAt !== undefined && { min: zeroAt / y.factor }),
      ...zoomOf(model.y, y),
    },
  };
}

/** One point per group, because chart.js matches them by index; missing ones are `NaN`. */
function pointsOf(series: ChartSeries, model: SeriesChartModel): DrawnPoint[] {
  const { groups, heightOf, x, y } = drawnAxes(model);
  const place = (point: ChartPoint): DrawnPoint => ({ ...drawnPoint(point, x, y), y: heightOf(point.y) / y.factor });
  if (!groups || !FORMS[model.kind].isGrouped) {
    const drawn = FORMS[model.kind].isConnected ? thinned(series, model.x.scale) : series.points;
    return drawn.map((point) => ({ ...place(point), ...(groups && { x: String(point.x) }) }));
  }
  const byX = new Map(series.points.map((point) => [point.x, point]));
  return groups.map((group) => ({
    ...place(byX.get(group) ?? { x: group, y: Number.NaN }),
    x: String(group),
  }));
}

/** Leaves room for the markers at the ends, but lines that leave a zoomed range end at the axes. */
const clipOf = ({ x, y }: SeriesChartModel): number => (x.range || y.range ? 0 : 8);

/** Measurements are above all other series, earlier runs below. */
const ORDER = { measured: -1, earlier: 100, reference: 0 } as const;

function points(series: ChartSeries, style: SeriesStyle, model: SeriesChartModel, theme: Theme, nAbove = 0) {
  const { ink, line, marker, opacity = 1 } = style;
  const colour = faded(inkColour(ink, theme), opacity);
  const isOpen = marker !== undefined && (marker.isHollow || isStrokes(marker.shape));
  // `layers.ts` draws the references of grouped charts.
  const isLevel = FORMS[model.kind].isGrouped && series.role === 'reference';
  const radii = marker && !isLevel ? radiiOf(series, marker) : 0;
  const radius = marker && !isLevel ? marker.radius : 0;
  return {
    type: 'line' as const,
    order: series.role ? ORDER[series.role] : 0,
    showLine: line !== undefined && !isLevel,
    clip: clipOf(model),
    borderColor: colour,
    borderDash: [...(line?.dash ?? [])],
    // Pointed joins look like spikes where a curve turns sharply.
    borderJoinStyle: 'round' as const,
    borderWidth: (line?.width ?? 0) + WIDER * nAbove,
    backgroundColor: colour,
    pointStyle: marker?.shape ?? 'circle',
    pointRadius: radii,
    pointHoverRadius: isLevel ? 0 : typeof radii === 'object' ? radii.map((one) => (one || radius) + 2) : radius + 2,
    pointHitRadius: 6,
    pointBackgroundColor: marker?.isHollow ? 'transparent' : colour,
    pointHoverBackgroundColor: marker?.isHollow ? 'transparent' : colour,
    pointBorderColor: isOpen ? colour : theme.background,
    pointBorderWidth: isOpen ? 2 : 1,
    pointHoverBorderColor: theme.foreground,
  };
}

function radiiOf({ points: all }: ChartSeries, { radius, stride = 1 }: NonNullable<SeriesStyle['marker']>) {
  if (stride <= 1 && all.every(({ size }) => size === undefined)) return radius;
  return all.map(({ size }, i) => (i % stride !== 0 ? 0 : size === undefined ? radius : radiusOfSize(size)));
}

const faded = (colour: string, opacity: number): string =>
  opacity === 1 ? colour : `color-mix(in srgb, ${colour} ${opacity * 100}%, transparent)`;

function bars({ ink, hatch = 0 }: SeriesStyle, theme: Theme, pixelRatio: number, isBeside: boolean) {
  return {
    backgroundColor: barFill(inkColour(ink, theme), hatch, theme, pixelRatio),
    borderColor: inkColour(ink, theme),
    borderWidth: 1.5,
    borderRadius: 2,
    maxBarThickness: 56,
    categoryPercentage: isBeside ? 0.8 : 0.7,
    barPercentage: 0.9,
    hoverBorderColor: theme.foreground,
  };
}

/** Small dots at the grid points of a contour chart, for tooltips. */
function knownHeights(heights: NonNullable<ContourModel['heights']>, theme: Theme, model: SeriesChartModel): Dataset {
  const { x: xFormat, y: yFormat } = drawnAxes(model);
  return {
    type: 'line',
    label: '',
    data: heights.map(([x, y, exactHeight]) => ({ ...drawnPoint({ x, y }, xFormat, yFormat), exactHeight })),
    clip: clipOf(model),
    showLine: false,
    pointStyle: 'circle',
    pointRadius: 1.5,
    pointHoverRadius: 5,
    pointBackgroundColor: theme.faint,
    pointBorderWidth: 0,
  };
}
