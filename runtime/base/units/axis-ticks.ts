/** The labelled ticks of an axis, for the panel, files and terminals. */
import { compareWithinRounding } from '../numbers/rounding.ts';
import type { AxisFormat } from './axis-format.ts';
import { roundTicks } from './ticks.ts';

/** The part of a logarithmic axis that is set aside for the value 0, in base units. */
export interface ZeroEdge {
  /** The lower end of the axis, where 0 is drawn. */
  readonly at: number;
  /** The smallest positive value; infinite if there is none. */
  readonly least: number;
}

export interface AxisTick {
  /** In base units. */
  readonly value: number;
  readonly label: string;
}

/** How far from the edge towards the smallest value the other ticks begin, so that they do not touch the label 0. */
const CLEARANCE = 0.8;

/** `min` and `max` are in base units. The edge is labelled 0 unless it also cuts off positive values. */
export function axisTicks(format: AxisFormat, min: number, max: number, nMost: number, zero?: ZeroEdge): AxisTick[] {
  if (zero && zero.at < zero.least) {
    const from = zero.at * (zero.least / zero.at) ** CLEARANCE;
    const others = from < max ? axisTicks(format, from, max, Math.max(2, nMost - 1)) : [];
    return [{ value: zero.at, label: '0' }, ...others];
  }
  const { factor } = format;
  const ticks =
    compareWithinRounding(min, max) < 0 ? roundTicks(min / factor, max / factor, nMost, format.ticks) : [min / factor];
  return format.labels(ticks).map((label, i) => ({ value: ticks[i] * factor, label }));
}
