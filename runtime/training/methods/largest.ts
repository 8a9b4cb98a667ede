/** Finds the largest of many numbers in linear time and without allocation, for methods that keep a share of the coordinates. */
import { tryTopMagnitudes } from '../../base/vector/top-magnitudes.ts';

/**
 * The number of coordinates in a fraction of `dimension`, rounded down, but at least one. Rounding errors of the
 * product do not reduce it.
 */
export function countKept(share: number, dimension: number): number {
  return Math.max(1, Math.floor(share * dimension + 1e-9));
}

/**
 * Writes the indices of the `places.length` largest elements of `sizes` in ascending order. Of equal elements, the first ones are used.
 * `scratch` has the length of `sizes`, which must not contain NaN.
 */
export function topKIndices(sizes: Float64Array, scratch: Float64Array, places: Int32Array): void {
  const n = sizes.length;
  const k = places.length;
  scratch.set(sizes);
  const smallest = k === n ? Number.NEGATIVE_INFINITY : orderStatistic(scratch, n - k);
  // The remaining places are filled with the first elements that equal the smallest selected one.
  let left = k;
  for (let i = 0; i < n; i++) if (sizes[i] > smallest) left--;
  let found = 0;
  for (let i = 0; i < n; i++) {
    if (sizes[i] > smallest || (sizes[i] === smallest && left-- > 0)) places[found++] = i;
  }
}

/** The same for the absolute values of `values`. `sizes` is a second scratch array. */
export function topKByMagnitude(
  values: Float64Array,
  sizes: Float64Array,
  scratch: Float64Array,
  places: Int32Array,
): void {
  if (tryTopMagnitudes(values, places)) return;
  for (let i = 0; i < values.length; i++) sizes[i] = Math.abs(values[i]);
  topKIndices(sizes, scratch, places);
}

/** The element that would be at index `place` in the sorted array. Reorders the array (C. A. R. Hoare, Find, 1961). */
function orderStatistic(values: Float64Array, place: number): number {
  let low = 0;
  let high = values.length - 1;
  while (low < high) {
    const pivot = middleOf(values[low], values[(low + high) >> 1], values[high]);
    let i = low;
    let j = high;
    while (i <= j) {
      while (values[i] < pivot) i++;
      while (values[j] > pivot) j--;
      if (i <= j) {
        const swapped = values[i];
        values[i++] = values[j];
        values[j--] = swapped;
      }
    }
    if (place <= j) high = j;
    else if (place >= i) low = i;
    else return values[place];
  }
  return values[low];
}

function middleOf(a: number, b: number, c: number): number {
  return Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
}
