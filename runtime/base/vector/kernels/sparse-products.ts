/**
 * Matrix products that skip the zeros of their left factor, in AssemblyScript. Behind a rectifier, half of the numbers are 0. The other
 * terms keep their order. Strides are in numbers, pointers in bytes.
 */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

import { LIST_ENDS, LISTED_ROWS, LISTS, PANEL, TERMS } from '../reserved';
import { madd, splat } from './common';
import { multiply32, multiply64 } from './products';

/** Bytes of a row of the panel: seven sums, their seven terms and a factor fill the registers of x64. */
const WIDTH = 7 * 16;
/** The lists save time from so many panels and rows on, if so many of the sampled numbers are 0. */
const FEWEST_PANELS = 4, FEWEST_ROWS = 16, FEWEST_ZEROS = 52, SAMPLED = 128;

@inline function multiplyAll<T>(a: usize, am: i32, ak: i32, b: usize, bk: i32, c: usize, cm: i32, M: i32, K: i32, N: i32): void {
  if (sizeof<T>() == 4) multiply32(a, am, ak, b, bk, c, cm, M, K, N);
  else multiply64(a, am, ak, b, bk, c, cm, M, K, N);
}

/** The samples are spread by two irrational ratios, in 16 bits, so that they follow no pattern of rows or columns. */
function hasManyZeros<T>(a: usize, am: i32, ak: i32, M: i32, K: i32): bool {
  let zeros = 0;
  for (let i = 0; i < SAMPLED; i++) {
    const m = <i32>((<i64>M * ((i * 49471) & 65535)) >> 16), k = <i32>((<i64>K * ((i * 37345) & 65535)) >> 16);
    zeros += <i32>(load<T>(a + <usize>(m * am + k * ak) * sizeof<T>()) == 0);
  }
  return zeros >= FEWEST_ZEROS;
}

/** Lists the numbers of each row that are not 0, each with the address of its row of the panel. Without branches. */
function listRows<T>(a: usize, am: i32, ak: i32, M: i32, K: i32): void {
  const size = sizeof<T>(), step = <usize>ak * size, last = <usize>(PANEL + K * WIDTH);
  let to: usize = LISTS;
  for (let m = 0; m < M; m++) {
    for (let p = a + <usize>(m * am) * size, row: usize = PANEL; row < last; row += WIDTH, p += step) {
      const bits = size == 4 ? <u64>load<u32>(p) : load<u64>(p);
      if (size == 4) store<u32>(to, <u32>bits); else store<u64>(to, bits);
      store<u32>(to + size, row);
      to += <usize>(bits << (size == 4 ? 33 : 1) != 0) * (size + 4);
    }
    store<u32>(LIST_ENDS + 4 * m, to);
  }
}

/** Copies K rows to the panel, and returns whether all numbers are finite. */
function fillPanel<T>(b: usize, bk: i32, K: i32): bool {
  let sum = v128.splat<T>(0);
  for (let to: usize = PANEL, end = to + <usize>K * WIDTH; to < end; to += WIDTH, b += <usize>bk * sizeof<T>()) {
    const b0 = v128.load(b), b1 = v128.load(b, 16), b2 = v128.load(b, 32), b3 = v128.load(b, 48);
    const b4 = v128.load(b, 64), b5 = v128.load(b, 80), b6 = v128.load(b, 96);
    v128.store(to, b0); v128.store(to, b1, 16); v128.store(to, b2, 32); v128.store(to, b3, 48);
    v128.store(to, b4, 64); v128.store(to, b5, 80); v128.store(to, b6, 96);
    const low = v128.add<T>(v128.add<T>(b0, b1), v128.add<T>(b2, b3));
    sum = v128.add<T>(sum, v128.add<T>(low, v128.add<T>(v128.add<T>(b4, b5), b6)));
  }
  return !v128.any_true(v128.sub<T>(sum, sum));
}

/** Adds the products of the listed rows with the panel to `c`. */
function addListed<T>(c: usize, cm: i32, M: i32): void {
  const size = sizeof<T>();
  let p: usize = LISTS;
  for (let m = 0; m < M; m++, c += <usize>cm * size) {
    let s0 = v128.load(c), s1 = v128.load(c, 16), s2 = v128.load(c, 32), s3 = v128.load(c, 48);
    let s4 = v128.load(c, 64), s5 = v128.load(c, 80), s6 = v128.load(c, 96);
    for (const end = <usize>load<u32>(LIST_ENDS + 4 * m); p < end; p += size + 4) {
      const r = <usize>load<u32>(p, sizeof<T>()), x = splat<T>(p);
      s0 = madd<T>(s0, x, v128.load(r)); s1 = madd<T>(s1, x, v128.load(r, 16));
      s2 = madd<T>(s2, x, v128.load(r, 32)); s3 = madd<T>(s3, x, v128.load(r, 48));
      s4 = madd<T>(s4, x, v128.load(r, 64)); s5 = madd<T>(s5, x, v128.load(r, 80));
      s6 = madd<T>(s6, x, v128.load(r, 96));
    }
    v128.store(c, s0); v128.store(c, s1, 16); v128.store(c, s2, 32); v128.store(c, s3, 48);
    v128.store(c, s4, 64); v128.store(c, s5, 80); v128.store(c, s6, 96);
  }
}

function multiplySparse<T>(a: usize, am: i32, ak: i32, b: usize, bk: i32, c: usize, cm: i32, M: i32, K: i32, N: i32): void {
  const size = sizeof<T>(), perPanel = WIDTH / <i32>size;
  const isWorth = N >= FEWEST_PANELS * perPanel && M >= FEWEST_ROWS && K >= FEWEST_ROWS && hasManyZeros<T>(a, am, ak, M, K);
  const nInPanels = isWorth ? N - N % perPanel : 0;
  for (let m = 0; m < M && isWorth; m += LISTED_ROWS) {
    for (let k = 0; k < K; k += TERMS) {
      const nM = min(LISTED_ROWS, M - m), nK = min(TERMS, K - k), left = a + <usize>(m * am + k * ak) * size;
      listRows<T>(left, am, ak, nM, nK);
      for (let n = 0; n < nInPanels; n += perPanel) {
        const right = b + <usize>(k * bk + n) * size, sums = c + <usize>(m * cm + n) * size;
        // 0 times a number that is not finite is NaN.
        if (fillPanel<T>(right, bk, nK)) addListed<T>(sums, cm, nM);
        else multiplyAll<T>(left, am, ak, right, bk, sums, cm, nM, nK, perPanel);
      }
    }
  }
  multiplyAll<T>(a, am, ak, b + <usize>nInPanels * size, bk, c + <usize>nInPanels * size, cm, M, K, N - nInPanels);
}
export function multiplySparse64(a: usize, am: i32, ak: i32, b: usize, bk: i32, c: usize, cm: i32, M: i32, K: i32, N: i32): void {
  multiplySparse<f64>(a, am, ak, b, bk, c, cm, M, K, N);
}
export function multiplySparse32(a: usize, am: i32, ak: i32, b: usize, bk: i32, c: usize, cm: i32, M: i32, K: i32, N: i32): void {
  multiplySparse<f32>(a, am, ak, b, bk, c, cm, M, K, N);
}
