/** Small steps that several kernels share, in AssemblyScript. They are inlined, and no exports of the module. */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

import { PANEL } from '../reserved';

/** A constant for a loop. It passes through memory, because V8 would assemble a literal again in each pass, with three instructions. */
@inline export function held(value: f64): v128 {
  store<f64>(PANEL, value);
  return v128.load64_splat(PANEL);
}

@inline export function splat<T>(p: usize): v128 {
  if (sizeof<T>() == 4) return v128.load32_splat(p);
  return v128.load64_splat(p);
}

/** The product is rounded before it is added. */
@inline export function madd<T>(sum: v128, a: v128, b: v128): v128 {
  return v128.add<T>(sum, v128.mul<T>(a, b));
}

/** Numbers `i` and `i + 1` with 64 bits. After an odd number of them, the second one is not used. */
@inline export function two<T>(p: usize, i: i32): v128 {
  if (sizeof<T>() == 4) return f64x2.promote_low_f32x4(v128.load64_zero(p + (<usize>i << 2)));
  return v128.load(p + (<usize>i << 3));
}
