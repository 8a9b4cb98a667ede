/** The labelled ticks of an axis, for the panel, files and terminals. */
import { compareWithinRounding } from '../numbers/rounding.ts';
import type { AxisFormat, AxisTick } from './axis-format.ts';
import { logTicks, roundTicks } from './ticks.ts';

/** The part of a logarithmic axis that is set aside for the value 0, in base units. */
export interface ZeroEdge {
  /** The lower end of the axis, where 0 is drawn. */
  readonly at: number;
  /** The smallest positive value; infinite if there is none. */
  readonly least: number;
}

/** The other ticks keep away from the label 0, by a fraction of the gap to the smallest value or of the whole axis. */
const CLEARANCE = { ofGap: 0.8, ofAxis: 0.25 } as const;

/** `min` and `max` are in base units. The edge is labelled 0 unless it also cuts off positive values. */
export function axisTicks(format: AxisFormat, min: number, max: number, nMost: number, zero?: ZeroEdge): AxisTick[] {
  if (zero && zero.at < zero.least) {
    const from = zero.at * Math.min((zero.least / zero.at) ** CLEARANCE.ofGap, (max / zero.at) ** CLEARANCE.ofAxis);
    const others = Number.isFinite(zero.least) ? axisTicks(format, from, max, nMost - 1) : [];
    return [{ value: zero.at, label: '0' }, ...others];
  }
  const { factor, marks = [] } = format;
  const atValues = fittingMarks(marks, min, max, nMost);
  if (atValues) return atValues;
  const ticks = ticksBetween(format, min / factor, max / factor, nMost);
  return format.labels(ticks).map((label, i) => ({ value: ticks[i] * factor, label }));
}

/** The least distance between ticks at values, as a fraction of the room that other ticks get. */
const CROWDING = 0.75;

/** All of them within the range, or else every second. `undefined` if their labels would collide. */
function fittingMarks(marks: readonly AxisTick[], min: number, max: number, nMost: number): AxisTick[] | undefined {
  const visible = marks.filter(
    ({ value }) => compareWithinRounding(min, value) <= 0 && compareWithinRounding(value, max) <= 0,
  );
  const least = (CROWDING * Math.log(max / min)) / nMost;
  const hasRoom = (ticks: readonly AxisTick[]): boolean =>
    ticks.every(({ value }, i) => i === 0 || Math.log(value / ticks[i - 1].value) >= least);
  if (visible.length > 1 && hasRoom(visible)) return visible;
  const alternate = visible.filter((_, i) => i % 2 === 0);
  return alternate.length > 2 && hasRoom(alternate) ? alternate : undefined;
}

function ticksBetween({ ticks }: AxisFormat, min: number, max: number, nMost: number): readonly number[] {
  if (!(compareWithinRounding(min, max) < 0)) return [min];
  return ticks ? logTicks(min, max, nMost, ticks) : roundTicks(min, max, nMost);
}
