/** Converts values to positions on an axis, for charts that are not drawn by a browser. */
import type { ChartModelAxis } from '../../api/report.ts';
import { extent } from '../numbers/extent.ts';
import { compareWithinRounding } from '../numbers/rounding.ts';
import { type AxisFormat, axisFormat } from './axis-format.ts';
import { axisTicks, type ZeroEdge } from './axis-ticks.ts';

export interface Tick {
  readonly label: string;
  /** From 0 to 1. */
  readonly share: number;
}

export interface ChartScale {
  /** Includes the unit of the ticks. */
  readonly title: string;
  /**
   * 0 for the smallest value, 1 for the largest. Undefined for values that have no logarithm on a logarithmic scale.
   */
  share(value: number): number;
  ticks(nMost: number): readonly Tick[];
}

export interface ScaleOptions {
  /** Whether a linear scale begins at 0, as for bar heights. */
  readonly fromZero?: boolean;
  /** Share of the range that stays empty at each end. */
  readonly room?: number;
  readonly zero?: ZeroEdge | undefined;
  readonly marks?: AxisFormat['marks'];
}

/** `values` are all values that must be visible, in base units. */
export function chartScale(
  axis: ChartModelAxis,
  values: readonly number[],
  { fromZero = false, room = 0, zero, marks }: ScaleOptions = {},
): ChartScale {
  const format = { ...axisFormat(axis, values), marks };
  const isLog = axis.scale === 'log';
  const place = isLog ? Math.log : (value: number) => value;
  const back = isLog ? Math.exp : (at: number) => at;
  const ends = (fromZero && !isLog ? [0, ...values] : values).filter((value) => Number.isFinite(place(value)));
  const [least, most] = extent(ends);
  const hasRange = compareWithinRounding(least, most) < 0;
  const free = hasRange ? (place(most) - place(least)) * room : 0;
  const min = place(least) - (zero || (fromZero && least === 0) ? 0 : free);
  const max = place(most) + free;
  const share = (value: number) => (hasRange ? (place(value) - min) / (max - min) : 0.5);
  return {
    title: format.title,
    share,
    ticks(nMost) {
      if (ends.length === 0) return [];
      const [from, to] = free === 0 ? [least, most] : [back(min), back(max)];
      return axisTicks(format, from, to, nMost, zero).map(({ value, label }) => ({ label, share: share(value) }));
    },
  };
}
