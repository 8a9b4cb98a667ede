/**
 * Formats the values of a chart axis. A linear axis has one unit, which is in its title (`busBandwidth [GB/s]`), and
 * plain numbers at its ticks. A logarithmic one spans several units, so each tick has its own (`32 KiB`, `1 MiB`).
 */
import type { ChartModelAxis } from '../../api/report.ts';
import { bestUnit, formatNumber, formatQuantity, shownUnit } from './format.ts';
import { powerOfTenTicks, powerOfTwoTicks } from './ticks.ts';

export interface AxisFormat {
  readonly title: string;
  /** Base units per displayed unit: the chart draws `value / factor`. */
  readonly factor: number;
  /** The label of a tick at a displayed value. */
  tick(drawn: number): string;
  /** The ticks between two displayed values, at most `nMost`; `undefined` if chart.js selects them. */
  ticks: ((min: number, max: number, nMost: number) => number[]) | undefined;
  /** Whether the values are counts, which need no ticks between integers. */
  readonly isCount: boolean;
}

/** `values` are the numbers on the axis in base units. The largest determines the unit of a linear axis. */
export function axisFormat(axis: ChartModelAxis, values: readonly number[]): AxisFormat {
  return axis.scale === 'log' ? logFormat(axis, axis.range ?? values) : linearFormat(axis, values);
}

function linearFormat(axis: ChartModelAxis, values: readonly number[]): AxisFormat {
  const largest = (axis.range ?? values).reduce((most, value) => Math.max(most, Math.abs(value)), 0);
  const unit = bestUnit(largest, shownUnit(axis));
  const symbol = unit?.symbol ?? axis.unit;
  const title = axisTitle(axis);
  const drawn = largest / (unit?.factor ?? 1);
  // The first tick is about a tenth of the largest value.
  const tickNumber = numberFormat([drawn / 10, drawn]);
  return {
    title: symbol ? `${title} [${symbol}]` : title,
    factor: unit?.factor ?? 1,
    tick: axis.shownAs === '$' ? tickDollars : tickNumber,
    ticks: undefined,
    isCount: shownUnit(axis) === '' && values.length > 0 && values.every(Number.isInteger),
  };
}

function logFormat(axis: ChartModelAxis, values: readonly number[]): AxisFormat {
  const tickNumber = numberFormat(values);
  const unit = shownUnit(axis);
  // Round numbers of bits are no round numbers of bytes.
  const factor = unit === 'bps' ? 1 / 8 : 1;
  return {
    title: axisTitle(axis),
    factor,
    tick: unit === '' ? tickNumber : unit === '$' ? tickDollars : (drawn) => formatQuantity(drawn * factor, unit),
    ticks: unit === 'B' ? powerOfTwoTicks : powerOfTenTicks,
    isCount: false,
  };
}

/** Numbers outside this range would take a quarter of a narrow chart. */
const WRITTEN_OUT = { from: 1e-4, below: 1e7 } as const;

/** One format for all ticks of an axis: with exponents if any of its values needs one. */
function numberFormat(values: readonly number[]): (value: number) => string {
  const needsExponent = (value: number): boolean =>
    value > 0 && (value < WRITTEN_OUT.from || value >= WRITTEN_OUT.below);
  return values.some(needsExponent) ? withExponent : writtenOut;
}

const withExponent = (value: number): string =>
  value === 0 ? '0' : Number(value.toPrecision(4)).toExponential().replace('e+', 'e');

const writtenOut = (value: number): string =>
  Math.abs(value) < WRITTEN_OUT.from ? value.toFixed(10).replace(/\.?0+$/, '') : formatNumber(value);

/** `$1.2M`, `$300k`. */
function tickDollars(value: number): string {
  const thousands = Math.max(0, Math.min(3, Math.floor(Math.log10(Math.abs(value)) / 3)));
  return `${formatQuantity(value / 1000 ** thousands, '$')}${['', 'k', 'M', 'B'][thousands]}`;
}

/** The text at an axis, without its unit. */
export const axisTitle = ({ title, label }: ChartModelAxis): string => title ?? label;
