/** The one tolerance within which claims, filters and charts treat two results as equal. */

/** Relative to the larger magnitude, so only 0 equals 0. */
export const ROUNDING_TOLERANCE = 1e-12;

/** Larger numbers have so few fractional bits that a rounding error can be a whole number. */
const MAX_COUNT = 2 ** 48;

const isCount = (value: number): boolean => Number.isInteger(value) && Math.abs(value) <= MAX_COUNT;

/** Counts, such as bytes, are exact. An infinity equals only itself, and NaN equals nothing. */
export function equalWithinRounding(a: number, b: number): boolean {
  if (a === b) return true;
  if (isCount(a) && isCount(b)) return false;
  const distance = Math.abs(a - b);
  return Number.isFinite(distance) && distance <= ROUNDING_TOLERANCE * Math.max(Math.abs(a), Math.abs(b));
}

/** Negative if `a` is smaller, positive if it is larger, 0 if they differ only by rounding, and NaN if either is NaN. */
export function compareWithinRounding(a: number, b: number): number {
  return equalWithinRounding(a, b) ? 0 : a - b;
}
