/** Gossip on random edges in AssemblyScript, with the operations of the plain loops in runtime/training/methods/gossip. Pointers are in bytes. */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

import { LISTS } from '../reserved';
import { held, madd } from './common';

/** Intermediate values, for up to 1,024 events. */
const EXPONENTS = LISTS, RATIOS = LISTS + 8192, SERIES = RATIOS + 8192;

/**
 * Writes the times of an even number of events after `now`, with `exponentialOf` for the first two of their `stride` words. Returns false
 * if one of them needs `Math.log1p`. Separate loops keep the dependency chains short.
 */
export function eventTimes(words: usize, stride: i32, now: f64, times: usize, n: i32): bool {
  const bytes = <usize>n << 3;
  for (let at: usize = 0; at < bytes; at += 8, words += 4 * stride) {
    // 2^53 (1 - u)
    store<f64>(times + at, <f64>((<i64>1 << 53) - ((<i64>(load<u32>(words) >> 5) << 26) | <i64>(load<u32>(words, 4) >> 6))));
  }
  const one = held(1), two = held(2), root = held(Math.SQRT1_2), lowest = held(-0.29289), highest = held(0.41421), least = held(1.0001e-10);
  // An integer in the last bits of 2^52 is added to it.
  const integers = held(4503599627370496.0), bias = held(4503599627370496.0 + 53);
  let isCommon = f64x2.eq(one, one);
  for (let at: usize = 0; at < bytes; at += 16) {
    const value = v128.load(times + at), exponent = i64x2.shr_u(i64x2.sub(value, root), 52);
    const f = f64x2.sub(i64x2.sub(value, i64x2.shl(exponent, 52)), one);
    isCommon = v128.and(v128.and(isCommon, f64x2.gt(f64x2.mul(f, f), least)), v128.and(f64x2.gt(f, lowest), f64x2.lt(f, highest)));
    v128.store(times + at, f); v128.store(at, f64x2.sub(bias, v128.or(integers, exponent)), EXPONENTS);
    v128.store(at, f64x2.div(f, f64x2.add(two, f)), RATIOS);
  }
  if (!i64x2.all_true(isCommon)) return false;
  const c1 = held(0.6666666666666735), c2 = held(0.3999999999940942), c3 = held(0.2857142874366239), c4 = held(0.22222198432149784);
  const c5 = held(0.1818357216161805), c6 = held(0.15313837699209373), c7 = held(0.14798198605116586);
  for (let at: usize = 0; at < bytes; at += 16) {
    const s = v128.load(at, RATIOS), z = f64x2.mul(s, s), high = madd<f64>(c4, z, madd<f64>(c5, z, madd<f64>(c6, z, c7)));
    v128.store(at, f64x2.mul(z, madd<f64>(c1, z, madd<f64>(c2, z, madd<f64>(c3, z, high)))), SERIES);
  }
  const half = held(0.5), coarse = held(0.6931471803691238), fine = held(1.9082149292705877e-10);
  for (let at: usize = 0; at < bytes; at += 16) {
    const f = v128.load(times + at), k = v128.load(at, EXPONENTS), square = f64x2.mul(f64x2.mul(half, f), f);
    const rest = f64x2.sub(f64x2.mul(v128.load(at, RATIOS), f64x2.add(square, v128.load(at, SERIES))), f64x2.mul(k, fine));
    const waits = madd<f64>(f64x2.sub(f64x2.sub(square, rest), f), k, coarse);
    store<f64>(times + at, now += f64x2.extract_lane(waits, 0)); store<f64>(times + at, now += f64x2.extract_lane(waits, 1), 8);
  }
  return true;
}

/** Writes the edge for the last of each event's three words, of which each edge has `share`. Returns false if a word belongs to no edge. */
export function uniformEdges(words: usize, share: f64, nEdges: f64, edges: usize, n: i32): bool {
  const shares = f64x2.splat(share), integers = held(4503599627370496.0);
  let largest = f64x2.splat(0);
  for (const end = edges + 8 * n; edges < end; edges += 16, words += 24) {
    const pair = v128.load32_lane(words, v128.load32_zero(words, 8), 2, 20);
    const found = f64x2.floor(f64x2.div(f64x2.sub(v128.or(pair, integers), integers), shares));
    v128.store(edges, found); largest = f64x2.pmax(largest, found);
  }
  return i64x2.all_true(f64x2.lt(largest, f64x2.splat(nEdges)));
}

/** Writes the two workers of each edge. */
export function edgeWorkers(edges: usize, ends: usize, workers: usize, n: i32): void {
  const integers = f64x2.extract_lane(held(4503599627370496.0), 0);
  for (const end = edges + 8 * n; edges < end; edges += 8, workers += 8) {
    store<u64>(workers, load<u64>(ends + 8 * <u32>reinterpret<u64>(load<f64>(edges) + integers)));
  }
}

/** The loops of `decayPlain`. Arguments for which `expNearZero` calls `Math.exp` stay in `factors`; returns whether there are any. */
export function decayFactors(times: usize, workers: usize, last: usize, decay: f64, factors: usize, n: i32): bool {
  const end = factors + 16 * n, decays = f64x2.splat(decay);
  for (let p = factors; p < end; p += 16, times += 8, workers += 8) {
    const now = v128.load64_splat(times), v = last + 8 * load<u32>(workers), w = last + 8 * load<u32>(workers, 4);
    v128.store(p, f64x2.mul(decays, f64x2.sub(now, loadPair(v, w))));
    store<f64>(v, f64x2.extract_lane(now, 0)); store<f64>(w, f64x2.extract_lane(now, 0));
  }
  const c0 = held(0.16666666666666602), c1 = held(-0.0027777777777015593), c2 = held(0.00006613756321437934);
  const c3 = held(-0.0000016533902205465252), c4 = held(4.1381367970572385e-8);
  for (let p = factors, q: usize = SERIES; p < end; p += 16, q += 16) {
    const x = v128.load(p), t = f64x2.mul(x, x);
    v128.store(q, f64x2.sub(x, f64x2.mul(t, madd<f64>(c0, t, madd<f64>(c1, t, madd<f64>(c2, t, madd<f64>(c3, t, c4)))))));
  }
  const one = held(1), two = held(2), lowest = held(-0.34), highest = held(-1e-8);
  let areNear = f64x2.eq(one, one);
  for (let p = factors, q: usize = SERIES; p < end; p += 16, q += 16) {
    const x = v128.load(p), c = v128.load(q), isNear = v128.and(f64x2.gt(x, lowest), f64x2.lt(x, highest));
    v128.store(p, v128.bitselect(f64x2.sub(one, f64x2.sub(f64x2.div(f64x2.mul(x, c), f64x2.sub(c, two)), x)), x, isNear));
    areNear = v128.and(areNear, isNear);
  }
  return !i64x2.all_true(areNear);
}

@inline function loadPair(first: usize, second: usize): v128 {
  return v128.load64_lane(second, v128.load64_zero(first), 1);
}

/** The loop of `averagePlain`. */
export function averagePairs(
  workers: usize, factors: usize, n: i32, x: usize, middle: usize, half: usize, dimension: i32, toMiddle: f64, toHalf: f64,
): void {
  const row = <usize>dimension << 3;
  for (const end = workers + 8 * n; workers < end; workers += 8, factors += 16) {
    const ofV = load<f64>(factors), ofW = load<f64>(factors, 8);
    let v = row * load<u32>(workers), w = row * load<u32>(workers, 4);
    const endOfV = v + row;
    do {
      let middleV = load<f64>(middle + v), middleW = load<f64>(middle + w), halfV = load<f64>(half + v) * ofV, halfW = load<f64>(half + w) * ofW;
      const difference = middleV + halfV - middleW - halfW;
      store<f64>(middle + v, middleV -= toMiddle * difference); store<f64>(middle + w, middleW += toMiddle * difference);
      store<f64>(half + v, halfV -= toHalf * difference); store<f64>(half + w, halfW += toHalf * difference);
      store<f64>(x + v, middleV + halfV); store<f64>(x + w, middleW + halfW);
      w += 8;
    } while ((v += 8) < endOfV);
  }
}
