/** The product of a constant diagonal matrix and a vector, with SIMD instructions for resident arrays. */
import { KEPT, KEPT_NUMBERS } from './reserved.ts';
import { arenaOf } from './resident.ts';

/** For shorter vectors, calling the kernel takes longer than it saves. */
const MIN_LENGTH = 32;

/** `out = diagonal x + factor out`, element by element. `diagonal` must not change between calls. */
export function addDiagonalProduct(diagonal: Float64Array, x: Float64Array, factor: number, out: Float64Array): void {
  const n = diagonal.length;
  const arena = n >= MIN_LENGTH && n <= KEPT_NUMBERS ? arenaOf(out) : undefined;
  if (!arena || arena !== arenaOf(x)) {
    addPlainProduct(diagonal, x, factor, out);
    return;
  }
  if (arena.kept !== diagonal) {
    new Float64Array(arena.buffer, KEPT, n).set(diagonal);
    arena.kept = diagonal;
  }
  arena.kernels.addDiagonalProduct(KEPT, x.byteOffset, factor, out.byteOffset, n);
}

/** Four coordinates per iteration take two thirds of the time, because V8 repeats its checks in each. */
function addPlainProduct(h: Float64Array, x: Float64Array, factor: number, out: Float64Array): void {
  const n = h.length;
  let i = 0;
  for (; i + 4 <= n; i += 4) {
    const a = h[i] * x[i] + factor * out[i];
    const b = h[i + 1] * x[i + 1] + factor * out[i + 1];
    const c = h[i + 2] * x[i + 2] + factor * out[i + 2];
    const d = h[i + 3] * x[i + 3] + factor * out[i + 3];
    out[i] = a;
    out[i + 1] = b;
    out[i + 2] = c;
    out[i + 3] = d;
  }
  for (; i < n; i++) out[i] = h[i] * x[i] + factor * out[i];
}
