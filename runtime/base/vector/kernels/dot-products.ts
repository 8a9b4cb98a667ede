/** The kernel of runtime/base/vector/add-dot-products.ts in AssemblyScript. Pointers are in bytes. */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

import { madd } from './common';

/** The sum of the lanes of `a`, and the sum of the lanes of `b`. */
@inline function sumLanes(a: v128, b: v128): v128 {
  return f64x2.add(v128.shuffle<f64>(a, b, 0, 2), v128.shuffle<f64>(a, b, 1, 3));
}

@inline function addTo(to: usize, sums: v128, isPair: bool): void {
  if (isPair) v128.store(to, f64x2.add(v128.load(to), sums));
  else store<f64>(to, load<f64>(to) + f64x2.extract_lane(sums, 0));
}

/** Two rows of `a` meet two rows of `b`; a last single row is used twice. `low` has the partial sums 0 and 1, `high` 2 and 3. */
export function addDotProducts(c: usize, a: usize, b: usize, nRows: i32, nInner: i32, nColumns: i32): void {
  const row = <usize>nInner << 3;
  const whole = row & ~31;
  for (let i = 0; i < nRows; i += 2) {
    const a0 = a + <usize>i * row;
    const a1 = i + 1 < nRows ? a0 + row : a0;
    for (let j = 0; j < nColumns; j += 2) {
      const isPair = j + 1 < nColumns;
      const b0 = b + <usize>j * row;
      const b1 = isPair ? b0 + row : b0;
      let low00 = f64x2.splat(0);
      let low01 = f64x2.splat(0);
      let low10 = f64x2.splat(0);
      let low11 = f64x2.splat(0);
      let high00 = f64x2.splat(0);
      let high01 = f64x2.splat(0);
      let high10 = f64x2.splat(0);
      let high11 = f64x2.splat(0);
      for (let at: usize = 0; at < whole; at += 32) {
        const x0 = v128.load(a0 + at);
        const x1 = v128.load(a1 + at);
        const y0 = v128.load(b0 + at);
        const y1 = v128.load(b1 + at);
        low00 = madd<f64>(low00, x0, y0);
        low01 = madd<f64>(low01, x0, y1);
        low10 = madd<f64>(low10, x1, y0);
        low11 = madd<f64>(low11, x1, y1);
        const x2 = v128.load(a0 + at, 16);
        const x3 = v128.load(a1 + at, 16);
        const y2 = v128.load(b0 + at, 16);
        const y3 = v128.load(b1 + at, 16);
        high00 = madd<f64>(high00, x2, y2);
        high01 = madd<f64>(high01, x2, y3);
        high10 = madd<f64>(high10, x3, y2);
        high11 = madd<f64>(high11, x3, y3);
      }
      for (let at: usize = whole; at < row; at += 8) {
        const x0 = v128.load64_zero(a0 + at);
        const x1 = v128.load64_zero(a1 + at);
        const y0 = v128.load64_zero(b0 + at);
        const y1 = v128.load64_zero(b1 + at);
        low00 = madd<f64>(low00, x0, y0);
        low01 = madd<f64>(low01, x0, y1);
        low10 = madd<f64>(low10, x1, y0);
        low11 = madd<f64>(low11, x1, y1);
      }
      const to = c + (<usize>(i * nColumns + j) << 3);
      addTo(to, f64x2.add(sumLanes(low00, low01), sumLanes(high00, high01)), isPair);
      if (i + 1 < nRows) addTo(to + 8 * nColumns, f64x2.add(sumLanes(low10, low11), sumLanes(high10, high11)), isPair);
    }
  }
}
