/** Finds charts whose zoom or limits show none of the current results, as after a rerun with fewer steps. */
import type { ChartModel, ChartModelAxis, ChartPoint, SeriesChartModel } from '../../api/report.ts';
import { chartScale } from '../../base/units/chart-scale.ts';
import { withinLimits } from './axis-limits.ts';
import { FORMS } from './chart-forms.ts';
import { clipped } from './clip-shapes.ts';
import { drawnAxes } from './drawn-axes.ts';
import { facetsOf } from './facets.ts';
import { segmentsOf } from './log-scale.ts';
import type { Point } from './shape.ts';
import { stacksOf } from './stacked-bars.ts';

/** The plot in fractions of its axes. Marks on its edge are visible. */
const VIEW = { x: -0.001, y: -0.001, width: 1.002, height: 1.002 } as const;

export function isOutOfView(model: ChartModel): boolean {
  if (model.kind === 'heatmap') return model.x.values.length === 0 || model.y.values.length === 0;
  const { x, y, series, note, timeline } = model;
  const hasResults = series.some(({ role, points }) => !role && points.length > 0);
  const isCut = x.range || y.range || (hasResults && (x.limits || y.limits));
  const isHidden = !hasResults && series.some((one) => one.isHidden);
  if (!isCut || isHidden || note !== undefined) return false;
  const start = y.range?.[0] ?? 0;
  if (timeline) return series.every(({ points }) => points.every(({ high = 0 }) => high < start));
  if (model.isStacked) return stacksOf(model).every(({ sum }) => sum < start);
  return !facetsOf(model).map(withinLimits).some(showsResults);
}

function showsResults(plot: SeriesChartModel): boolean {
  const { groups, positionOf, heightOf, xs, ys } = drawnAxes(plot);
  const [along, up] = [plot.x, plot.y].map(shareOn);
  if (plot.contours) return overlaps(xs.map(along)) && overlaps(ys.map(up));
  const { isConnected, isGrouped } = FORMS[plot.kind];
  const place = ({ x, y }: ChartPoint): Point => [groups ? 0.5 : along(positionOf(Number(x))), up(heightOf(y))];
  // A bar reaches from 0 to its value; a single point is a line without a length.
  const markOf = (point: ChartPoint): readonly Point[] => [place(isGrouped ? { ...point, y: 0 } : point), place(point)];
  const lines = plot.series
    .flatMap(({ role, points }) => (role ? [] : segmentsOf(points, plot)))
    .flatMap((segment) => (isConnected && segment.length > 1 ? [segment.map(place)] : segment.map(markOf)));
  return clipped([{ lines }], VIEW).length > 0;
}

const shareOn = (axis: ChartModelAxis): ((value: number) => number) => chartScale(axis, axis.range ?? []).share;

const overlaps = (shares: readonly number[]): boolean =>
  shares.some((share) => share >= 0) && shares.some((share) => share <= 1);
