/** Copies a part of an array to another array. */

/** A loop copies fewer numbers faster than a view is created. */
const MIN_VIEW_LENGTH = 24;

/** Copies `count` numbers from `source[from]` on to `target[to]` on. The parts must not overlap. */
export function copyNumbers(source: Float64Array, from: number, target: Float64Array, to: number, count: number): void {
  if (count < MIN_VIEW_LENGTH) for (let i = 0; i < count; i++) target[to + i] = source[from + i];
  else target.set(count === source.length ? source : source.subarray(from, from + count), to);
}
