/** Matrix products of bodies, forward and backward. Every path adds the terms in the order of a plain loop. */
import { createLruCache } from '../../../base/numbers/lru-cache.ts';
import { addPlainProduct, addProduct } from '../../../base/vector/add-product.ts';
import { createWorkspace } from '../../../base/vector/workspace.ts';

/** Multiplications below which copying to the memory of the vector instructions takes longer than plain loops. */
export const LEAST_FOR_KERNELS = 512;

const workspaces = createLruCache<() => Readonly<Record<'left' | 'right' | 'sum', Float64Array>>>(256, () => 1);

/** `c += a b`, for factors of m x k and k x n numbers. `isTransposed`: `a` is stored as k x m. */
export function addMatmul(
  c: Float64Array,
  a: Float64Array,
  b: Float64Array,
  m: number,
  k: number,
  n: number,
  isTransposed = false,
): void {
  const row = isTransposed ? 1 : k;
  const column = isTransposed ? m : 1;
  if (n === 1) addMatrixTimesVector(c, a, row, column, b);
  else if (m * k * n < LEAST_FOR_KERNELS)
    addPlainProduct({ of: c, row: n }, { of: a, row, column }, { of: b, row: n }, m, k, n);
  else {
    const create = () => createWorkspace({ left: m * k, right: k * n, sum: m * n });
    const { left, right, sum } = workspaces.get(`${m} ${k} ${n}`, create)();
    left.set(a);
    right.set(b);
    sum.set(c);
    addProduct({ of: sum, row: n }, { of: left, row, column }, { of: right, row: n }, m, k, n);
    c.set(sum);
  }
}

/** Four rows at a time, so that the additions do not wait for each other. */
function addMatrixTimesVector(c: Float64Array, a: Float64Array, row: number, column: number, b: Float64Array): void {
  let i = 0;
  for (; i + 4 <= c.length; i += 4) {
    let s0 = c[i];
    let s1 = c[i + 1];
    let s2 = c[i + 2];
    let s3 = c[i + 3];
    for (let j = 0, at = i * row; j < b.length; j++, at += column) {
      const factor = b[j];
      s0 += a[at] * factor;
      s1 += a[at + row] * factor;
      s2 += a[at + 2 * row] * factor;
      s3 += a[at + 3 * row] * factor;
    }
    c[i] = s0;
    c[i + 1] = s1;
    c[i + 2] = s2;
    c[i + 3] = s3;
  }
  for (; i < c.length; i++) for (let j = 0; j < b.length; j++) c[i] += a[i * row + j * column] * b[j];
}
