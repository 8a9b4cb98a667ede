/**
 * The scales of Vega-Lite specifications. Rows keep their true values. If some are drawn elsewhere, such as 0 on a
 * logarithmic axis, the channel reads a second field, in which `null` is a gap.
 */
import type { ChartModelAxis, ChartPoint, SeriesChartModel } from '../../api/report.ts';
import { extent } from '../../base/numbers/extent.ts';
import { type AxisFormat, axisFormat, axisTitle } from '../../base/units/axis-format.ts';
import { axisTicks, type ZeroEdge } from '../../base/units/axis-ticks.ts';
import { distinctDigits } from '../../base/units/distinct-digits.ts';
import { allCells, type ColouredCells, colourScale } from '../drawing/colour-scale.ts';
import { drawnAxes } from '../drawing/drawn-axes.ts';
import { isDrawn, isOmitted, zeroEdge } from '../drawing/log-scale.ts';
import { startsAtZero } from '../drawing/starts-at-zero.ts';
import { unicodeText } from '../drawing/text-spans.ts';
import type { Specification } from './vega-lite.ts';

const DRAWN = { x: 'drawnX', y: 'drawnY', low: 'drawnLow', high: 'drawnHigh' } as const;
type Field = keyof typeof DRAWN;

/** The default of Vega. */
const DIGITS = 6;
const MAX_TICKS = 8;

/** The usual tooltip would show the drawn fields. */
const TRUE_VALUES = { content: 'data' } as const;

export const titleOf = (axis: ChartModelAxis): string =>
  `${unicodeText(axisTitle(axis))}${axis.unit && ` [${axis.unit}]`}`;

/** `values` are the drawn positions. */
export function quantity(
  field: string,
  axis: ChartModelAxis,
  values: readonly number[] = [],
  zero?: ZeroEdge,
  marks?: AxisFormat['marks'],
): Specification {
  const log = axis.scale === 'log' && { type: 'log', ...(axis.unit === 'B' && { base: 2 }) };
  const range = axis.range ?? extent(values);
  // Vega would end a logarithmic axis at a power of ten, which can be the height of a bar.
  const zoom = (axis.range || zero || (log && range[0] < range[1])) && {
    domain: range,
    nice: false,
    ...(!log && { zero: false }),
  };
  const scale = (log || zoom) && { scale: { ...log, ...zoom } };
  return { field, type: 'quantitative', title: titleOf(axis), axis: guideOf(axis, range, zero, marks), ...scale };
}

/** Sizes and bandwidths get SI prefixes, such as 4M, because the data are in base units. 0.85 stays 0.85. */
function guideOf(
  axis: ChartModelAxis,
  [min, max]: readonly [number, number],
  zero?: ZeroEdge,
  marks?: AxisFormat['marks'],
): Specification {
  // As mantissas, because integers are always printed in full.
  const power = 10 ** Math.floor(Math.log10(Math.max(Math.abs(min), Math.abs(max))));
  const digits =
    distinctDigits(
      [min, (min + max) / 2, max].map((value) => value / power),
      '',
      DIGITS - 2,
    ) + 2;
  const format = axis.unit.startsWith('B') ? `${digits > DIGITS ? `.${digits}` : ''}~s` : `.${digits}~g`;
  if (axis.scale !== 'log' || !(min < max)) return { format };
  const values = axisTicks({ ...axisFormat(axis, [min, max]), marks }, min, max, MAX_TICKS, zero).map(
    ({ value }) => value,
  );
  // With a plain format, Vega leaves some ticks of a logarithmic axis without a label.
  const label = `format(datum.value, '${format}')`;
  if (!zero || zero.at >= zero.least) return { format, values, labelExpr: label };
  return { values, labelExpr: `datum.value <= ${zero.at} ? '0' : ${label}` };
}

export interface PositionEncoding {
  channel(this: void, field: Field): Specification;
  /** The drawn fields of a row. */
  fieldsOf(this: void, point: ChartPoint): Specification;
  readonly tooltip: true | Specification;
}

export function positionEncoding(chart: SeriesChartModel): PositionEncoding {
  const { groups, positionOf, heightOf, xs, ys, zero, x } = drawnAxes(chart);
  const isFitted = chart.kind === 'line' && !startsAtZero(chart);
  const [bottom, top] = chart.y.range ?? extent(chart.y.scale === 'log' || isFitted ? ys : [0, ...ys]);
  const drawn = (point: ChartPoint, field: Field): ChartPoint[Field] | null => {
    const value = point[field];
    if (typeof value !== 'number' || (field === 'x' && groups)) return value;
    if (field === 'x') return isOmitted(value, chart.x) ? null : positionOf(value);
    if (!isDrawn(point, chart)) return null;
    return field === 'y' || chart.y.range ? heightOf(value) : Math.min(top, Math.max(bottom, heightOf(value)));
  };
  const points: readonly ChartPoint[] = [
    ...chart.series.flatMap((one) => one.points),
    ...(chart.contours?.heights?.map(([x, y]) => ({ x, y })) ?? []),
  ];
  const moved = (Object.keys(DRAWN) as Field[]).filter(
    (field) => (field === 'x' && zero.x) || points.some((point) => drawn(point, field) !== point[field]),
  );
  return {
    channel(field) {
      const name = moved.includes(field) ? DRAWN[field] : field;
      if (field === 'x') return quantity(name, chart.x, xs, zero.x, x.marks);
      return { ...(isFitted && { scale: { zero: false } }), ...quantity(name, chart.y, ys, zero.y) };
    },
    fieldsOf: (point) => Object.fromEntries(moved.map((field) => [DRAWN[field], drawn(point, field)])),
    tooltip: moved.length === 0 || TRUE_VALUES,
  };
}

export interface ColourEncoding {
  readonly channel: Specification;
  fieldsOf(cell: number): Specification;
  readonly tooltip: true | Specification;
}

export function colourEncoding(chart: ColouredCells): ColourEncoding {
  const { value } = chart;
  const { range, hasZero, isConstant } = colourScale(chart);
  const zero = hasZero ? zeroEdge(range ?? []) : undefined;
  const domain = zero ? ([zero.at, range?.[1] ?? 10 * zero.at] as const) : range;
  const drawn = (cell: number): number | null => {
    if (isOmitted(cell, value)) return null;
    return domain && (isConstant || (zero && cell === 0)) ? domain[0] : zero && range ? Math.max(cell, range[0]) : cell;
  };
  const isMoved = allCells(chart).some((row) => row.some((cell) => cell !== null && drawn(cell) !== cell));
  const scale = {
    scheme: 'viridis',
    ...(value.scale === 'log' && { type: 'log' }),
    ...(domain && (value.limits || zero) && { domain, clamp: true }),
  };
  const legend = domain && { legend: guideOf(value, domain, zero) };
  return {
    channel: { field: isMoved ? 'drawnValue' : 'value', type: 'quantitative', title: titleOf(value), scale, ...legend },
    fieldsOf: (cell) => ({ value: cell, ...(isMoved && { drawnValue: drawn(cell) }) }),
    tooltip: !isMoved || TRUE_VALUES,
  };
}
