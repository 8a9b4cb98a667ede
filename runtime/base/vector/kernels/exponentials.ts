/** Exponential functions and the cross-entropy in AssemblyScript, with the steps of the plain loops in runtime/base/vector. Pointers are in bytes. */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

import { LISTS } from '../reserved';
import { decays } from './activations';
import { madd, splat, two } from './common';
import { narrow } from './products';

/** The steps of `plainExponential`. */
export function exponentials32(values: usize, n: i32): void {
  const lowest = f32x4.splat(-87), highest = f32x4.splat(88), log2e = f32x4.splat(1.44269504);
  const coarse = f32x4.splat(-0.693359375), fine = f32x4.splat(2.12194440e-4), one = f32x4.splat(1), half = f32x4.splat(0.5);
  const c3 = f32x4.splat(1.0 / 6), c4 = f32x4.splat(1.0 / 24), c5 = f32x4.splat(1.0 / 120), c6 = f32x4.splat(1.0 / 720);
  // A whole number plus 2^23 is in the last bits.
  const c7 = f32x4.splat(1.0 / 5040), bias = f32x4.splat(8388608 + 127);
  for (let left = n; left > 0; left -= 4, values += 16) {
    const value = v128.load(values), x = f32x4.pmax(f32x4.pmin(value, highest), lowest);
    const k = f32x4.floor(madd<f32>(half, x, log2e)), r = madd<f32>(madd<f32>(x, k, coarse), k, fine);
    const high = madd<f32>(c4, r, madd<f32>(c5, r, madd<f32>(c6, r, c7)));
    const sum = madd<f32>(one, r, madd<f32>(one, r, madd<f32>(half, r, madd<f32>(c3, r, high))));
    let result = v128.andnot(f32x4.mul(sum, i32x4.shl(f32x4.add(k, bias), 23)), f32x4.lt(value, lowest));
    // The numbers after the last one stay.
    if (left < 4) result = v128.bitselect(result, value, i32x4.lt_s(i32x4(0, 1, 2, 3), i32x4.splat(left)));
    v128.store(values, result);
  }
}

/** Writes each row minus its largest number, with 64 bits. */
@inline function subtractLargest<T>(from: usize, to: usize, nRows: i32, n: i32): void {
  for (let r = 0; r < nRows; r++, from += <usize>n * sizeof<T>(), to += <usize>n * 8) {
    let most = f64x2.splat(<f64>load<T>(from + <usize>(n - 1) * sizeof<T>()));
    for (let j = 0; j + 1 < n; j += 2) most = f64x2.pmax(most, two<T>(from, j));
    most = f64x2.pmax(most, v128.shuffle<i64>(most, most, 1, 0));
    // After an odd number, the next row replaces the last one.
    for (let j = 0; j < n; j += 2) v128.store(to + (<usize>j << 3), f64x2.sub(two<T>(from, j), most));
  }
}

/** Numbers that pass through all steps together, in the fastest cache. */
const AT_ONCE = 1024;

/** The steps of `crossEntropyPlainRows`, in the reserved memory. */
function crossEntropyRows<T>(scores: usize, labels: usize, to: usize, nRows: i32, n: i32, times: f64, over: f64): void {
  const size = sizeof<T>(), row = <usize>n * 8, atOnce = max(1, AT_ONCE / n), overs = f64x2.splat(over), factors = f64x2.splat(times);
  for (let first = 0; first < nRows; first += atOnce) {
    const count = min(atOnce, nRows - first), end = <usize>LISTS + <usize>count * row, offset = <usize>(first * n) * size;
    subtractLargest<T>(scores + offset, LISTS, count, n);
    store<f64>(end, 0);
    decays(LISTS, LISTS, count * n);
    for (let from: usize = LISTS; from < end; from += row, labels += size) {
      let sum: f64 = 0, p = from;
      for (; p < from + row; p += 8) sum += load<f64>(p);
      const sums = f64x2.splat(sum);
      for (p = from; p + 16 <= from + row; p += 16) v128.store(p, f64x2.div(v128.load(p), sums));
      if (n & 1) store<f64>(p, load<f64>(p) / sum);
      const label = <u32>load<T>(labels);
      if (label < <u32>n) store<f64>(from + label * 8, load<f64>(from + label * 8) - 1);
    }
    if (over != 1) for (let p: usize = LISTS; p < end; p += 16) v128.store(p, f64x2.div(v128.load(p), overs));
    for (let p: usize = LISTS; p < end; p += 16) v128.store(p, f64x2.mul(v128.load(p), factors));
    if (size == 4) narrow(LISTS, to + offset, count * n);
    else memory.copy(to + offset, LISTS, <usize>count * row);
  }
}
export function crossEntropyRows64(scores: usize, labels: usize, to: usize, nRows: i32, n: i32, times: f64, over: f64): void {
  crossEntropyRows<f64>(scores, labels, to, nRows, n, times, over);
}
export function crossEntropyRows32(scores: usize, labels: usize, to: usize, nRows: i32, n: i32, times: f64, over: f64): void {
  crossEntropyRows<f32>(scores, labels, to, nRows, n, times, over);
}

/**
 * The steps of `crossEntropyPlainLosses` before the logarithm. Writes a pair for each row: the sum of the exponentials,
 * and the shifted score of the label. The memory after the pairs is overwritten.
 */
function crossEntropyTerms<T>(scores: usize, labels: usize, pairs: usize, nRows: i32, n: i32): i32 {
  const row = <usize>n * 8;
  const shifted = pairs + 16 * nRows;
  const end = shifted + <usize>nRows * row;
  let nCorrect = 0;
  subtractLargest<T>(scores, shifted, nRows, n);
  store<f64>(end, 0);
  for (let r = 0; r < nRows; r++, scores += n * sizeof<T>(), labels += sizeof<T>()) {
    const label = <u32>load<T>(labels);
    let largest = splat<T>(scores);
    let best = i32x4.splat(0);
    // Vector instructions select without branches.
    for (let c = 1; c < n; c++) {
      const score = splat<T>(scores + c * sizeof<T>());
      best = v128.bitselect(i32x4.splat(c), best, v128.gt<T>(score, largest));
      largest = v128.pmax<T>(largest, score);
    }
    nCorrect += <i32>(<u32>i32x4.extract_lane(best, 0) == label);
    store<f64>(pairs + 16 * r, label < <u32>n ? load<f64>(shifted + <usize>r * row + 8 * label) : NaN, 8);
  }
  decays(shifted, shifted, nRows * n);
  for (let p = shifted; p < end; pairs += 16) {
    let sum: f64 = 0;
    for (const last = p + row; p < last; p += 8) sum += load<f64>(p);
    store<f64>(pairs, sum);
  }
  return nCorrect;
}
export function crossEntropyTerms64(scores: usize, labels: usize, pairs: usize, nRows: i32, n: i32): i32 {
  return crossEntropyTerms<f64>(scores, labels, pairs, nRows, n);
}
export function crossEntropyTerms32(scores: usize, labels: usize, pairs: usize, nRows: i32, n: i32): i32 {
  return crossEntropyTerms<f32>(scores, labels, pairs, nRows, n);
}
