/**
 * The inner loops of a search's Gaussian process, in AssemblyScript. They round exactly like the plain loops in
 * runtime/search/matern-kernel.ts and cholesky-row.ts, which describe the arrays. Pointers and strides are in bytes.
 */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.
import { madd } from './common';

/** 1 + d + d² / 3 */
@inline function polynomial(distance: v128, one: v128, third: v128): v128 {
  return madd<f64>(f64x2.add(one, distance), f64x2.mul(distance, distance), third);
}

@inline function matern(given: v128, decays: usize, perUnit: f64, farthest: f64, one: v128, third: v128): v128 {
  const isNear = f64x2.lt(given, f64x2.splat(farthest));
  const distance = v128.and(given, isNear);
  const entry = f64x2.floor(f64x2.mul(distance, f64x2.splat(perUnit)));
  const rest = f64x2.sub(f64x2.mul(entry, f64x2.splat(1 / perUnit)), distance);
  // Adding 2^52 leaves the integer in the low bits.
  const index = f64x2.add(entry, f64x2.splat(4503599627370496));
  const first = v128.load64_zero(decays + (i32x4.extract_lane(index, 0) << 3));
  const tabled = v128.load64_lane(decays + (i32x4.extract_lane(index, 2) << 3), first, 1);
  let series = madd<f64>(f64x2.splat(1.0 / 6), rest, f64x2.splat(1.0 / 24));
  series = madd<f64>(one, rest, madd<f64>(one, rest, madd<f64>(f64x2.splat(0.5), rest, series)));
  return v128.and(f64x2.mul(polynomial(distance, one, third), f64x2.mul(tabled, series)), isNear);
}

/** Also writes `out[index]` if `index` is odd. `perUnit` is a power of two. */
export function maternCorrelations(table: usize, stride: usize, scales: usize, nOrdered: i32, nAxes: i32, sumShare: f64, decays: usize, perUnit: f64, farthest: f64, index: i32, out: usize): void {
  const one = f64x2.splat(1), third = f64x2.splat(1.0 / 3);
  const perAxis = f64x2.splat(sumShare / <f64>nAxes), jointShare = f64x2.splat(1 - sumShare);
  const own = <usize>index << 3;
  for (let j: usize = 0; j < own; j += 16) {
    let squared = f64x2.splat(0), sum = squared, axis = table;
    for (let i = 0; i < nOrdered; i++, axis += 3 * stride) {
      const down = axis + stride, up = down + stride;
      const difference = f64x2.sub(v128.load64_splat(axis + own), v128.load(axis + j));
      const isBelow = f64x2.lt(difference, f64x2.splat(0));
      const ownFactor = v128.bitselect(v128.load64_splat(up + own), v128.load64_splat(down + own), isBelow);
      const otherFactor = v128.bitselect(v128.load(down + j), v128.load(up + j), isBelow);
      const distance = f64x2.abs(difference);
      squared = madd<f64>(squared, distance, distance);
      sum = madd<f64>(sum, f64x2.mul(polynomial(distance, one, third), ownFactor), otherFactor);
    }
    for (let i = nOrdered; i < nAxes; i++, axis += 3 * stride) {
      const differs = f64x2.ne(v128.load64_splat(axis + own), v128.load(axis + j));
      const distance = v128.and(v128.load64_splat(scales + (<usize>i << 3)), differs);
      squared = madd<f64>(squared, distance, distance);
      sum = f64x2.add(sum, matern(distance, decays, perUnit, farthest, one, third));
    }
    const joint = matern(f64x2.sqrt(squared), decays, perUnit, farthest, one, third);
    v128.store(out + j, madd<f64>(f64x2.mul(perAxis, sum), jointShare, joint));
  }
}

export function choleskyRow(lower: usize, stride: usize, solved: usize, row: usize, index: i32, sums: usize): void {
  const end = <usize>index << 3;
  let rest: f64 = 1, mean: f64 = 0, i: usize = 0, column = lower;
  if (index & 1) {
    const first = load<f64>(row) * load<f64>(column);
    store<f64>(column + end, first);
    rest -= first * first;
    mean += first * load<f64>(solved);
    for (let k: usize = 8; k < end; k += 16)
      v128.store(row + k, f64x2.sub(v128.load(row + k), f64x2.mul(v128.load(column + k), f64x2.splat(first))));
    i = 8;
    column += stride;
  }
  for (; i < end; i += 16, column += 2 * stride) {
    const next = column + stride;
    const first = load<f64>(row + i) * load<f64>(column + i);
    const second = (load<f64>(row + i, 8) - load<f64>(column + i, 8) * first) * load<f64>(next + i, 8);
    store<f64>(column + end, first);
    store<f64>(next + end, second);
    rest -= first * first + second * second;
    mean = mean + first * load<f64>(solved + i) + second * load<f64>(solved + i, 8);
    const firsts = f64x2.splat(first), seconds = f64x2.splat(second);
    for (let k = i + 16; k < end; k += 16) {
      const reduced = f64x2.sub(v128.load(row + k), f64x2.mul(v128.load(column + k), firsts));
      v128.store(row + k, f64x2.sub(reduced, f64x2.mul(v128.load(next + k), seconds)));
    }
  }
  store<f64>(sums, rest);
  store<f64>(sums, mean, 8);
}
