/** Converts seconds to integer ticks of a picosecond, so that sums are exact: 128 times 25 ms are 3.2 s, to the last bit. */
const PER_SECOND = 1e12;

/** Relative rounding error of a product such as 0.1 * 1e12. */
const ROUNDING = 4 * Number.EPSILON;

/** Ticks by which a limit may be exceeded, so that rounding does not decide whether something fits exactly. */
export const SLACK = 1;

export function ticksOf(seconds: number): number {
  const ticks = seconds * PER_SECOND;
  const whole = Math.round(ticks);
  return Math.abs(ticks - whole) <= ROUNDING * ticks ? whole : ticks;
}

export const secondsOf = (ticks: number): number => ticks / PER_SECOND;

/** Ticks by which two computations of this moment can differ through rounding. */
export const toleranceAt = (ticks: number): number => SLACK + 1e-13 * ticks;

/** Whether two moments are equal up to rounding. */
export const coincide = (a: number, b: number): boolean => a === b || Math.abs(a - b) <= toleranceAt(Math.min(a, b));

/** `expected` if a duration from `start` on equals it up to rounding, so that undisturbed transfers have exact times. */
export const snapped = (duration: number, expected: number, start: number): number =>
  Math.abs(duration - expected) <= toleranceAt(start) + 1e-9 * Math.min(duration, expected) ? expected : duration;
