/**
 * Arithmetic of translations on a torus. Ranks are row-major numbers whose coordinates are added separately, modulo the side lengths. Proof
 * and engines use it for schedules that look the same from every rank.
 */

/** The image of `rank` under the translation that maps rank 0 to `by`. With `sign` -1, the inverse. */
export function translated(rank: number, by: number, dims: readonly number[], sign: 1 | -1 = 1): number {
  let result = 0;
  let stride = 1;
  for (let d = dims.length - 1; d >= 0; d--) {
    const side = dims[d];
    const place = coordinate(rank, stride, side) + sign * coordinate(by, stride, side);
    result += ((place + side) % side) * stride;
    stride *= side;
  }
  return result;
}

/** Differences of the rank numbers of neighbours along each dimension. */
export function stridesOf(dims: readonly number[]): readonly number[] {
  const strides = dims.map(() => 1);
  for (let d = dims.length - 2; d >= 0; d--) strides[d] = strides[d + 1] * dims[d + 1];
  return strides;
}

/** The coordinate of a rank in one dimension. */
export function coordinate(rank: number, stride: number, side: number): number {
  return (Math.floor(rank / stride) | 0) % (side | 0);
}
