/** Converts values to positions on an axis, for charts that are not drawn by a browser. */
import type { ChartModelAxis } from '../../api/report.ts';
import { axisFormat } from './axis-format.ts';
import { roundTicks } from './ticks.ts';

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
}

/** `values` are all values that must be visible, in base units. */
export function chartScale(
  axis: ChartModelAxis,
  values: readonly number[],
  { fromZero = false, room = 0 }: ScaleOptions = {},
): ChartScale {
  const format = axisFormat(axis, values);
  const isLog = axis.scale === 'log';
  const place = isLog ? Math.log : (value: number) => value;
  const back = isLog ? Math.exp : (at: number) => at;
  const ends = (fromZero && !isLog ? [0, ...values] : values).map(place).filter(Number.isFinite);
  const least = ends.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const most = ends.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY);
  const free = (most - least) * room;
  const min = fromZero && !isLog && least === 0 ? least : least - free;
  const max = most + free;
  const share = (value: number) => (min < max ? (place(value) - min) / (max - min) : 0.5);
  return {
    title: format.title,
    share,
    ticks(nMost) {
      if (ends.length === 0) return [];
      if (!(min < max)) return [{ label: format.tick(back(min) / format.factor), share: 0.5 }];
      const [from, to] = [back(min) / format.factor, back(max) / format.factor];
      return roundTicks(from, to, nMost, format.ticks).map((tick) => ({
        label: format.tick(tick),
        share: share(tick * format.factor),
      }));
    },
  };
}
