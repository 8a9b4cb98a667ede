/** Dot products of the rows of two matrices in a workspace, with the same bits from the kernel and from plain loops. */
import { memoryOfKernels } from './load-kernels.ts';

/**
 * `c += a b^T`, where `a` has `nRows` and `b` has `nColumns` rows of `nInner` numbers. Unlike in `addProduct`, each dot
 * product has four partial sums, of every fourth term.
 */
export function addDotProducts(
  c: Float64Array,
  a: Float64Array,
  b: Float64Array,
  nRows: number,
  nInner: number,
  nColumns: number,
): void {
  const { kernels } = memoryOfKernels();
  if (kernels) {
    kernels.addDotProducts(c.byteOffset, a.byteOffset, b.byteOffset, nRows, nInner, nColumns);
    return;
  }
  for (let i = 0; i < nRows; i++) {
    for (let j = 0; j < nColumns; j++) c[i * nColumns + j] += dot(a, i * nInner, b, j * nInner, nInner);
  }
}

function dot(a: Float64Array, fromA: number, b: Float64Array, fromB: number, n: number): number {
  let s0 = 0;
  let s1 = 0;
  let s2 = 0;
  let s3 = 0;
  let i = 0;
  for (; i + 3 < n; i += 4) {
    s0 += a[fromA + i] * b[fromB + i];
    s1 += a[fromA + i + 1] * b[fromB + i + 1];
    s2 += a[fromA + i + 2] * b[fromB + i + 2];
    s3 += a[fromA + i + 3] * b[fromB + i + 3];
  }
  for (; i < n; i++) s0 += a[fromA + i] * b[fromB + i];
  return s0 + s1 + (s2 + s3);
}
