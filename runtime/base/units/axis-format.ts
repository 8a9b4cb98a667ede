/**
 * Formats the values of a chart axis. A linear axis has one unit, which is in its title (`busBandwidth [GB/s]`), and
 * plain numbers at its ticks. A logarithmic one spans several units, so each tick has its own (`32 KiB`, `1 MiB`).
 */

import type { ChartModelAxis } from '../../api/report.ts';
import { nameInWords } from '../text/name-in-words.ts';
import { MAX_DIGITS } from './distinct-digits.ts';
import { bestUnit, commonUnit, DIGITS, formatNumber, formatQuantity, shownUnit } from './format.ts';
import { powerOfTenTicks, powerOfTwoTicks } from './ticks.ts';

export interface AxisTick {
  /** In base units. */
  readonly value: number;
  readonly label: string;
}

export interface AxisFormat {
  readonly title: string;
  /** Base units per displayed unit: the chart draws `value / factor`. */
  readonly factor: number;
  /** The labels of ascending ticks at displayed values, with enough digits to tell them apart. */
  labels(drawn: readonly number[]): string[];
  /** The ticks between two displayed values, at most `nMost`; `undefined` if chart.js selects them. */
  ticks: ((min: number, max: number, nMost: number) => number[]) | undefined;
  /** For a logarithmic axis with a few values: ticks at these, in ascending order. They are used if there is room. */
  readonly marks?: readonly AxisTick[];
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
    labels: (ticks) => labelsOf(ticks, axis.shownAs === '$' ? tickDollars : tickNumber),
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
    labels(ticks) {
      if (unit === '' || unit === '$') return labelsOf(ticks, unit === '' ? tickNumber : tickDollars);
      const values = ticks.map((tick) => tick * factor);
      // Ticks that are no powers of two are round decimal numbers.
      const isDecimal = unit === 'B' && values.length > 1 && !values.map(Math.log2).every(Number.isInteger);
      const system = isDecimal ? 'GB' : commonUnit(axis, values);
      const digits = tickDigits(values, (value) => bestUnit(value, system)?.factor ?? 1);
      return values.map((value) => formatQuantity(value, system, digits));
    },
    ticks: unit === 'B' ? powerOfTwoTicks : powerOfTenTicks,
    isCount: false,
  };
}

type TickFormat = (value: number, digits: number) => string;

function labelsOf(ticks: readonly number[], format: TickFormat): string[] {
  const digits = tickDigits(ticks);
  return ticks.map((tick) => format(tick, digits));
}

/** The largest rounding error of a label, as a fraction of the distance to the next tick. */
const LABEL_ERROR = 0.05;

/** Significant digits for ascending ticks. `factorOf` gives the unit in which a tick is printed. */
function tickDigits(ticks: readonly number[], factorOf: (tick: number) => number = () => 1): number {
  let digits = DIGITS;
  const isAccurate = (tick: number, i: number): boolean => {
    const printed = Number((tick / factorOf(tick)).toPrecision(digits)) * factorOf(tick);
    return Math.abs(printed - tick) <= LABEL_ERROR * Math.abs(tick - ticks[i === 0 ? 1 : i - 1]);
  };
  while (ticks.length > 1 && digits < MAX_DIGITS && !ticks.every(isAccurate)) digits++;
  return digits;
}

/** Numbers outside this range would take a quarter of a narrow chart. */
const WRITTEN_OUT = { from: 1e-4, below: 1e7 } as const;

/** One format for all ticks of an axis: with exponents if any of its values needs one. */
function numberFormat(values: readonly number[]): TickFormat {
  const needsExponent = (value: number): boolean =>
    value > 0 && (value < WRITTEN_OUT.from || value >= WRITTEN_OUT.below);
  return values.some(needsExponent) ? withExponent : writtenOut;
}

const withExponent: TickFormat = (value, digits) =>
  value === 0 ? '0' : Number(value.toPrecision(digits)).toExponential().replace('e+', 'e');

const writtenOut: TickFormat = (value, digits) =>
  Math.abs(value) < WRITTEN_OUT.from ? value.toFixed(10).replace(/\.?0+$/, '') : formatNumber(value, digits);

/** `$1.2M`, `$300k`. */
function tickDollars(value: number, digits: number): string {
  const thousands = Math.max(0, Math.min(3, Math.floor(Math.log10(Math.abs(value)) / 3)));
  return `${formatQuantity(value / 1000 ** thousands, '$', digits)}${['', 'k', 'M', 'B'][thousands]}`;
}

/** The text at an axis, without its unit. */
export const axisTitle = ({ title, label }: ChartModelAxis): string =>
  title ?? label.split(', ').map(nameInWords).join(', ');
