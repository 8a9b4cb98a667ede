/** Exponential functions and the cross-entropy in AssemblyScript, with the steps of the plain loops in runtime/base/vector. Pointers are in bytes. */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

import { LISTS, PANEL } from '../reserved';
import { held, madd, splat, two } from './common';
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

/** Bytes of the numbers that pass through the loops of `decays` together. */
const PART = 2048;
/** What one loop of `decays` leaves for the next ones. */
const COARSE = PANEL + 64, FINE = COARSE + PART, POWER = FINE + PART, SERIES = POWER + PART;

/**
 * The steps of `plainDecay`, for pairs of numbers. One loop would be a chain of steps too long for the processor to overlap
 * with the next ones, and have more constants than registers.
 */
function decays(values: usize, bytes: usize): void {
  const lowest = held(-746), near = held(-0.3465735912322998), log2e = held(Math.LOG2E), half = held(-0.5);
  const ofCoarse = held(0.6931471803691238), ofFine = held(1.9082149292705877e-10);
  // A whole number plus 2^52 is in the last bits.
  const bias = held(4503599627370496.0 + 1023 + 64);
  for (let at: usize = 0; at < bytes; at += 16) {
    const x = f64x2.pmax(v128.load(values + at), lowest);
    const k = v128.and(f64x2.trunc(madd<f64>(half, x, log2e)), f64x2.le(x, near));
    v128.store(at, f64x2.sub(x, f64x2.mul(k, ofCoarse)), COARSE); v128.store(at, f64x2.mul(k, ofFine), FINE);
    v128.store(at, i64x2.shl(f64x2.add(k, bias), 52), POWER);
  }
  const c0 = held(0.16666666666666602), c1 = held(-0.0027777777777015593), c2 = held(0.00006613756321437934);
  const c3 = held(-0.0000016533902205465252), c4 = held(4.1381367970572385e-8);
  for (let at: usize = 0; at < bytes; at += 16) {
    const r = f64x2.sub(v128.load(at, COARSE), v128.load(at, FINE)), t = f64x2.mul(r, r);
    v128.store(at, f64x2.sub(r, f64x2.mul(t, madd<f64>(c0, t, madd<f64>(c1, t, madd<f64>(c2, t, madd<f64>(c3, t, c4)))))), SERIES);
  }
  const tiny = held(-3.725290298461914e-9), one = held(1), twice = held(2), back = held(5.421010862427522e-20);
  for (let at: usize = 0; at < bytes; at += 16) {
    const coarse = v128.load(at, COARSE), fine = v128.load(at, FINE), c = v128.load(at, SERIES);
    const ratio = v128.and(f64x2.div(f64x2.mul(f64x2.sub(coarse, fine), c), f64x2.sub(twice, c)), f64x2.le(v128.load(values + at), tiny));
    const ofRest = f64x2.sub(one, f64x2.sub(f64x2.sub(fine, ratio), coarse));
    v128.store(values + at, f64x2.mul(f64x2.mul(ofRest, v128.load(at, POWER)), back));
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
    for (let p: usize = LISTS; p < end; p += PART) decays(p, min<usize>(PART, end - p));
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
  for (let p = shifted; p < end; p += PART) decays(p, min<usize>(PART, end - p));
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
