/** The one tolerance within which claims, filters and charts treat two results as equal. */

/** Relative to the larger magnitude, so only 0 equals 0. */
export const ROUNDING_TOLERANCE = 1e-12;

/** An infinity equals only itself, and NaN equals nothing. */
export function equalWithinRounding(a: number, b: number): boolean {
  if (a === b) return true;
  const distance = Math.abs(a - b);
  return Number.isFinite(distance) && distance <= ROUNDING_TOLERANCE * Math.max(Math.abs(a), Math.abs(b));
}

/** Negative if `a` is smaller, positive if it is larger, 0 if they differ only by rounding, and NaN if either is NaN. */
export function compareWithinRounding(a: number, b: number): number {
  return equalWithinRounding(a, b) ? 0 : a - b;
}
