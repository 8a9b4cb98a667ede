/**
 * The kernels of runtime/base/vector/aggregation.ts and top-magnitudes.ts in AssemblyScript. Pointers are in bytes. They
 * process eight columns at once, and so read and write up to seven numbers after the last one.
 */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

import { PANEL } from '../reserved';
import { madd } from './common';

/** Adds the rows in their order, starting from 0. */
export function columnMeans(rows: usize, nRows: i32, n: i32, out: usize): void {
  const row = <usize>n * 8;
  const count = f64x2.splat(<f64>nRows);
  for (const end = out + row; out < end; out += 64, rows += 64) {
    let s0 = f64x2.splat(0);
    let s1 = f64x2.splat(0);
    let s2 = f64x2.splat(0);
    let s3 = f64x2.splat(0);
    for (let p = rows, last = rows + <usize>nRows * row; p < last; p += row) {
      s0 = f64x2.add(s0, v128.load(p, 0));
      s1 = f64x2.add(s1, v128.load(p, 16));
      s2 = f64x2.add(s2, v128.load(p, 32));
      s3 = f64x2.add(s3, v128.load(p, 48));
    }
    v128.store(out, f64x2.div(s0, count), 0);
    v128.store(out, f64x2.div(s1, count), 16);
    v128.store(out, f64x2.div(s2, count), 32);
    v128.store(out, f64x2.div(s3, count), 48);
  }
}

@inline function orderPair(low: usize, high: usize): void {
  const a = v128.load(low);
  const b = v128.load(high);
  v128.store(low, f64x2.pmin(a, b));
  v128.store(high, f64x2.pmax(b, a));
}

/** `network` has a pair of row indices for each comparison. The columns are sorted in the panel. */
export function trimmedColumnMeans(rows: usize, nRows: i32, n: i32, network: usize, nComparisons: i32, trim: i32, out: usize): void {
  const row = <usize>n * 8;
  for (const end = out + row; out < end; out += 64, rows += 64) {
    for (let r = 0, p = rows, to: usize = PANEL; r < nRows; r++, p += row, to += 64) {
      v128.store(to, v128.load(p, 0), 0);
      v128.store(to, v128.load(p, 16), 16);
      v128.store(to, v128.load(p, 32), 32);
      v128.store(to, v128.load(p, 48), 48);
    }
    for (let p = network, last = network + 8 * nComparisons; p < last; p += 8) {
      const low = PANEL + 64 * load<u32>(p);
      const high = PANEL + 64 * load<u32>(p, 4);
      orderPair(low, high);
      orderPair(low + 16, high + 16);
      orderPair(low + 32, high + 32);
      orderPair(low + 48, high + 48);
    }
    columnMeans(PANEL + 64 * trim, nRows - 2 * trim, 8, out);
  }
}

@inline function addSquare(sum: v128, difference: v128): v128 {
  return madd<f64>(sum, difference, difference);
}

/** sums[a][b] += (columns[i][a] - columns[i][b])^2 for b < a, in the order of i. `stride` is a multiple of 8. */
export function addSquaredDistances(columns: usize, nRows: i32, n: i32, stride: i32, sums: usize): void {
  const step = <usize>stride * 8;
  for (let a = 1; a < nRows; a++) {
    for (let b = 0; b < a; b += 8) {
      const out = sums + <usize>a * step + 8 * b;
      let s0 = v128.load(out, 0);
      let s1 = v128.load(out, 16);
      let s2 = v128.load(out, 32);
      let s3 = v128.load(out, 48);
      for (let p = columns + 8 * b, end = p + <usize>n * step; p < end; p += step) {
        const own = v128.load64_splat(p + 8 * (a - b));
        s0 = addSquare(s0, f64x2.sub(own, v128.load(p, 0)));
        s1 = addSquare(s1, f64x2.sub(own, v128.load(p, 16)));
        s2 = addSquare(s2, f64x2.sub(own, v128.load(p, 32)));
        s3 = addSquare(s3, f64x2.sub(own, v128.load(p, 48)));
      }
      v128.store(out, s0, 0);
      v128.store(out, s1, 16);
      v128.store(out, s2, 32);
      v128.store(out, s3, 48);
    }
  }
}

/** Unless a number is NaN, its bits without the sign have the order of its magnitude. */
@inline function magnitudeBits(p: usize): i64 {
  return load<i64>(p) & i64.MAX_VALUE;
}

/** The k-th largest of `n` integers, by quickselect without branches on the data. It overwrites them, and `n` at `spare`. */
function kthLargest(values: usize, spare: usize, n: i32, k: i32): i64 {
  while (true) {
    const pivot = load<i64>(values + 8 * (n >> 1));
    let above = values;
    let below = spare;
    for (let p = values, end = values + 8 * n; p < end; p += 8) {
      const value = load<i64>(p);
      store<i64>(above, value);
      store<i64>(below, value);
      above += <usize>(value > pivot) << 3;
      below += <usize>(value < pivot) << 3;
    }
    const nAbove = <i32>(above - values) >> 3;
    const nBelow = <i32>(below - spare) >> 3;
    if (k <= nAbove) n = nAbove;
    else if (k <= n - nBelow) return pivot;
    else {
      const free = values;
      values = spare;
      spare = free;
      k -= n - nBelow;
      n = nBelow;
    }
  }
}

/** The k-th largest maximum of about 2 k disjoint groups: at least k magnitudes reach it, and usually few more. */
function candidateThreshold(values: usize, n: i32, k: i32, room: usize): i64 {
  const nGroups = 2 * k + 2;
  if (2 * nGroups > n) return 0;
  for (let group = 0; group < nGroups; group += 2) {
    let largest = f64x2.splat(0);
    for (let i = group; i + 1 < n; i += nGroups) largest = f64x2.pmax(largest, f64x2.abs(v128.load(values + 8 * i)));
    v128.store(room + 8 * group, largest);
  }
  return kthLargest(room, room + 8 * nGroups, nGroups, k);
}

/** Writes the indices of the k largest magnitudes. `indices` has room for `n` integers, and `room` for `2 n` numbers. */
export function topMagnitudes(values: usize, n: i32, k: i32, indices: usize, room: usize): void {
  const threshold = candidateThreshold(values, n, k, room);
  let nCandidates = 0;
  for (let i = 0; i < n; i++) {
    store<i32>(indices + 4 * nCandidates, i);
    nCandidates += <i32>(magnitudeBits(values + 8 * i) >= threshold);
  }
  for (let c = 0; c < nCandidates; c++) store<i64>(room + 8 * c, magnitudeBits(values + 8 * load<i32>(indices + 4 * c)));
  const smallest = kthLargest(room, room + 8 * nCandidates, nCandidates, k);
  let nTies = k;
  for (let c = 0; c < nCandidates; c++) nTies -= <i32>(magnitudeBits(values + 8 * load<i32>(indices + 4 * c)) > smallest);
  for (let c = 0, nFound = 0; nFound < k; c++) {
    const index = load<i32>(indices + 4 * c);
    const magnitude = magnitudeBits(values + 8 * index);
    store<i32>(indices + 4 * nFound, index);
    nFound += <i32>(magnitude > smallest);
    if (magnitude == smallest && nTies-- > 0) nFound++;
  }
}
