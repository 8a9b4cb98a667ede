/** Whole steps of common training runs in AssemblyScript, with the order of operations of their plain loops. Pointers are in bytes. */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

import { madd } from './common';
import { crossEntropyRows64 } from './exponentials';
import { multiply64, turn64 } from './products';

/** g[i] = x[i] - rate g[i]. After an odd number of them, one more is changed. */
export function descend(x: usize, g: usize, rate: f64, n: i32): void {
  const rates = f64x2.splat(rate);
  for (const end = g + (<usize>n << 3); g < end; g += 16, x += 16) v128.store(g, f64x2.sub(v128.load(x), f64x2.mul(rates, v128.load(g))));
}

/** out[i] = h[i] x[i] + factor out[i]. */
export function addDiagonalProduct(h: usize, x: usize, factor: f64, out: usize, n: i32): void {
  const factors = f64x2.splat(factor), end = out + (<usize>n << 3);
  for (const last = end - 32; out <= last; h += 32, x += 32, out += 32) {
    v128.store(out, madd<f64>(f64x2.mul(v128.load(h), v128.load(x)), factors, v128.load(out)));
    v128.store(out, madd<f64>(f64x2.mul(v128.load(h, 16), v128.load(x, 16)), factors, v128.load(out, 16)), 16);
  }
  for (; out < end; h += 8, x += 8, out += 8) store<f64>(out, load<f64>(h) * load<f64>(x) + factor * load<f64>(out));
}

/** The sum of the absolute values in no particular order, for checks of bounds. */
export function sumOfMagnitudes(p: usize, n: i32): f64 {
  const end = p + (<usize>n << 3);
  let a = f64x2.splat(0), b = a;
  for (const last = end - 64; p <= last; p += 64) {
    a = f64x2.add(a, f64x2.add(f64x2.abs(v128.load(p)), f64x2.abs(v128.load(p, 16))));
    b = f64x2.add(b, f64x2.add(f64x2.abs(v128.load(p, 32)), f64x2.abs(v128.load(p, 48))));
  }
  a = f64x2.add(a, b);
  let sum = f64x2.extract_lane(a, 0) + f64x2.extract_lane(a, 1);
  for (; p < end; p += 8) sum += abs(load<f64>(p));
  return sum;
}

/** The steps of `mix` in runtime/training/methods/gossip/mixing.ts. After an odd `n`, one more number is written. */
export function mixRows(x: usize, out: usize, n: i32, nNodes: i32, start: usize, neighbours: usize, own: usize, weights: usize): void {
  const row = <usize>n << 3;
  for (let v = 0, from = x; v < nNodes; v++, from += row, out += row) {
    const first = <usize>load<u32>(start + 4 * v), end = <usize>load<u32>(start + 4 * v, 4), share = v128.load64_splat(own + 8 * v);
    let at: usize = 0;
    for (; at + 128 <= row; at += 128) {
      const p = from + at, o = out + at;
      let s0 = f64x2.mul(share, v128.load(p)), s1 = f64x2.mul(share, v128.load(p, 16));
      let s2 = f64x2.mul(share, v128.load(p, 32)), s3 = f64x2.mul(share, v128.load(p, 48));
      let s4 = f64x2.mul(share, v128.load(p, 64)), s5 = f64x2.mul(share, v128.load(p, 80));
      let s6 = f64x2.mul(share, v128.load(p, 96)), s7 = f64x2.mul(share, v128.load(p, 112));
      for (let k = first; k < end; k++) {
        const w = v128.load64_splat(weights + 8 * k), q = x + <usize>load<u32>(neighbours + 4 * k) * row + at;
        s0 = madd<f64>(s0, w, v128.load(q)); s1 = madd<f64>(s1, w, v128.load(q, 16));
        s2 = madd<f64>(s2, w, v128.load(q, 32)); s3 = madd<f64>(s3, w, v128.load(q, 48));
        s4 = madd<f64>(s4, w, v128.load(q, 64)); s5 = madd<f64>(s5, w, v128.load(q, 80));
        s6 = madd<f64>(s6, w, v128.load(q, 96)); s7 = madd<f64>(s7, w, v128.load(q, 112));
      }
      v128.store(o, s0); v128.store(o, s1, 16); v128.store(o, s2, 32); v128.store(o, s3, 48);
      v128.store(o, s4, 64); v128.store(o, s5, 80); v128.store(o, s6, 96); v128.store(o, s7, 112);
    }
    for (; at < row; at += 16) {
      let sum = f64x2.mul(share, v128.load(from + at));
      for (let k = first; k < end; k++) {
        sum = madd<f64>(sum, v128.load64_splat(weights + 8 * k), v128.load(x + <usize>load<u32>(neighbours + 4 * k) * row + at));
      }
      v128.store(out + at, sum);
    }
  }
}

/** See runtime/base/vector/linear-gradient.ts. Each sample stands between two 1s for the bias. */
export function linearGradient(
  sums: usize, transposed: usize, inputs: usize, outputs: usize, classes: usize,
  count: i32, width: i32, nOutputs: i32, decay: f64, times: f64, over: f64,
): void {
  const row = <usize>width << 3, decays = f64x2.splat(decay);
  turn64(sums, width, transposed + 8 * nOutputs, nOutputs, nOutputs, width);
  memory.copy(transposed, transposed + <usize>nOutputs * row, 8 * nOutputs);
  for (let p = sums, end = sums + <usize>nOutputs * row; p < end; p += 16) v128.store(p, f64x2.mul(decays, v128.load(p)));
  for (let k = 0; k <= count; k++) store<f64>(inputs + <usize>k * row, 1);
  memory.fill(outputs, 0, 8 * count * nOutputs);
  multiply64(inputs, width, 1, transposed, nOutputs, outputs, nOutputs, count, width, nOutputs);
  crossEntropyRows64(outputs, classes, outputs, count, nOutputs, times, over);
  multiply64(outputs, 1, nOutputs, inputs + 8, width, sums, width, nOutputs, count, width);
}

/** The steps of `plainRowPair` in runtime/base/vector/leading-eigenvectors.ts. `i` is even. */
export function updateRowPair(lower: usize, u: usize, q: usize, v: usize, p: usize, i: i32): void {
  const end = <usize>i << 3, first = lower + (end >> 1) * <usize>(i + 1), second = first + end + 8;
  const u0 = v128.load64_splat(u + end), q0 = v128.load64_splat(q + end), v0 = v128.load64_splat(v + end);
  const u1 = v128.load64_splat(u + end, 8), q1 = v128.load64_splat(q + end, 8), v1 = v128.load64_splat(v + end, 8);
  let sum0 = f64x2.splat(0), sum1 = sum0;
  for (let at: usize = 0; at < end; at += 16) {
    const uj = v128.load(u + at), qj = v128.load(q + at), vj = v128.load(v + at);
    const a0 = f64x2.sub(v128.load(first + at), madd<f64>(f64x2.mul(u0, qj), q0, uj));
    const a1 = f64x2.sub(v128.load(second + at), madd<f64>(f64x2.mul(u1, qj), q1, uj));
    v128.store(first + at, a0); v128.store(second + at, a1);
    sum0 = madd<f64>(sum0, a0, vj); sum1 = madd<f64>(sum1, a1, vj);
    v128.store(p + at, f64x2.add(v128.load(p + at), madd<f64>(f64x2.mul(a0, v0), a1, v1)));
  }
  v128.store(p + end, f64x2.add(v128.shuffle<i64>(sum0, sum1, 0, 2), v128.shuffle<i64>(sum0, sum1, 1, 3)));
}
