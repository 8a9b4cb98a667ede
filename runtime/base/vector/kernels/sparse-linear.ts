/**
 * The kernels of runtime/base/vector/sparse-linear.ts in AssemblyScript. A sample is a list of entries: a nonzero feature, and the
 * address of its row in the transposed weights. These rows are padded to an even length. Pointers are in bytes.
 */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

import { madd } from './common';
import { crossEntropyRows64 } from './exponentials';
import { turn64 } from './products';
import { sumOfMagnitudes } from './training';

/** Bytes of an entry, and of the five vectors of outputs that stay in registers together with their terms. */
const ENTRY = 12, TILE = 80;

/** Writes the entries of a sample, first a 1 for the bias, and returns their end. */
export function listNonzero(features: usize, n: i32, transposed: usize, stride: i32, to: usize): usize {
  store<f64>(to, 1); store<u32>(to, transposed + 8 * n * stride, 8); to += ENTRY;
  for (let j = 0; j < n; j++) {
    const value = load<f64>(features + 8 * j);
    if (value != 0) { store<f64>(to, value); store<u32>(to, transposed + 8 * j * stride, 8); to += ENTRY; }
  }
  return to;
}

/**
 * For `nVectors` vectors of outputs from byte `at` on: writes the scores of the samples, or with `isBackward` adds their gradients to the
 * transposed matrix. Both arguments are constants, so that each call compiles to a loop without these branches.
 */
@inline function passTile(starts: usize, batch: usize, count: i32, outputs: usize, row: usize, at: usize, nVectors: i32, isBackward: bool): void {
  for (let k = 0, o = outputs + at; k < count; k++, o += row) {
    const start = starts + 4 * load<u32>(batch + 4 * k), end = <usize>load<u32>(start, 4);
    let p = <usize>load<u32>(start);
    if (isBackward) {
      const g0 = v128.load(o), g1 = nVectors > 1 ? v128.load(o, 16) : g0, g2 = nVectors > 2 ? v128.load(o, 32) : g0;
      const g3 = nVectors > 3 ? v128.load(o, 48) : g0, g4 = nVectors > 4 ? v128.load(o, 64) : g0;
      do {
        const x = v128.load64_splat(p), r = <usize>load<u32>(p, 8) + at;
        v128.store(r, madd<f64>(v128.load(r), g0, x));
        if (nVectors > 1) v128.store(r, madd<f64>(v128.load(r, 16), g1, x), 16);
        if (nVectors > 2) v128.store(r, madd<f64>(v128.load(r, 32), g2, x), 32);
        if (nVectors > 3) v128.store(r, madd<f64>(v128.load(r, 48), g3, x), 48);
        if (nVectors > 4) v128.store(r, madd<f64>(v128.load(r, 64), g4, x), 64);
      } while ((p += ENTRY) < end);
    } else {
      let s0 = f64x2.splat(0), s1 = s0, s2 = s0, s3 = s0, s4 = s0;
      do {
        const x = v128.load64_splat(p), r = <usize>load<u32>(p, 8) + at;
        s0 = madd<f64>(s0, x, v128.load(r));
        if (nVectors > 1) s1 = madd<f64>(s1, x, v128.load(r, 16));
        if (nVectors > 2) s2 = madd<f64>(s2, x, v128.load(r, 32));
        if (nVectors > 3) s3 = madd<f64>(s3, x, v128.load(r, 48));
        if (nVectors > 4) s4 = madd<f64>(s4, x, v128.load(r, 64));
      } while ((p += ENTRY) < end);
      v128.store(o, s0);
      if (nVectors > 1) v128.store(o, s1, 16);
      if (nVectors > 2) v128.store(o, s2, 32);
      if (nVectors > 3) v128.store(o, s3, 48);
      if (nVectors > 4) v128.store(o, s4, 64);
    }
  }
}

/** The last tile comes first: with an odd number of outputs, it overwrites the first score of the next sample. */
@inline function pass(starts: usize, batch: usize, count: i32, outputs: usize, row: i32, isBackward: bool): void {
  for (let at = ((row - 1) / TILE) * TILE; at >= 0; at -= TILE) {
    const left = row - at;
    if (left > 64) passTile(starts, batch, count, outputs, row, at, 5, isBackward);
    else if (left > 48) passTile(starts, batch, count, outputs, row, at, 4, isBackward);
    else if (left > 32) passTile(starts, batch, count, outputs, row, at, 3, isBackward);
    else if (left > 16) passTile(starts, batch, count, outputs, row, at, 2, isBackward);
    else passTile(starts, batch, count, outputs, row, at, 1, isBackward);
  }
}

// The passes are exported so that they are not inlined, which would spill the registers of their loops.
export function sparseForward(starts: usize, batch: usize, count: i32, outputs: usize, row: i32): void {
  pass(starts, batch, count, outputs, row, false);
}
export function sparseBackward(starts: usize, batch: usize, count: i32, outputs: usize, row: i32): void {
  pass(starts, batch, count, outputs, row, true);
}

/** Replaces the weights in `matrix` by the gradient. `starts` has the address of each sample, `batch` the indices of the drawn ones. */
export function sparseLinearGradient(
  matrix: usize, transposed: usize, starts: usize, batch: usize, outputs: usize, classes: usize,
  count: i32, width: i32, nOutputs: i32, decay: f64, times: f64, over: f64,
): bool {
  if (!isFinite(sumOfMagnitudes(matrix, width * nOutputs))) return false;
  const stride = nOutputs + (nOutputs & 1), row = 8 * nOutputs, decays = f64x2.splat(decay), zero = f64x2.splat(0);
  turn64(matrix, width, transposed, stride, nOutputs, width);
  sparseForward(starts, batch, count, outputs, row);
  crossEntropyRows64(outputs, classes, outputs, count, nOutputs, times, over);
  for (let at = 0; at < row; at += 16) {
    // The products with zeros decide the sign of a zero sum, and propagate NaN.
    let skipped = f64x2.neg(zero);
    for (let p = outputs + at, end = p + count * row; p < end; p += row) skipped = madd<f64>(skipped, zero, v128.load(p));
    for (let p = transposed + at, end = p + 8 * width * stride; p < end; p += 8 * stride) v128.store(p, madd<f64>(skipped, decays, v128.load(p)));
  }
  sparseBackward(starts, batch, count, outputs, row);
  turn64(transposed, stride, matrix, width, width, nOutputs);
  return true;
}
