/** Maps chunks under the translations of a symmetric schedule, see `Symmetry.parts`. */
import type { Symmetry } from '../../api/schedule.ts';
import { coordinate, stridesOf } from '../../networks/build/torus-steps.ts';

/** `by` is the rank to which rank 0 is moved. Chunks after the last part are not moved. */
export function createChunkTranslation({ dims, parts }: Symmetry): (chunk: number, by: number) => number {
  const nRanks = dims.reduce((a, b) => a * b, 1);
  const strides = stridesOf(dims);
  // Each part has its own order of dimensions.
  const ownStrides = parts.map(({ order }) => {
    const own = stridesOf(order.map((d) => dims[d]));
    return dims.map((_, d) => own[order.indexOf(d)] ?? 0);
  });
  return (chunk, by) => {
    const part = Math.floor(chunk / nRanks);
    if (part >= parts.length) return chunk;
    const place = chunk - part * nRanks;
    const sign = parts[part].forward ? 1 : -1;
    let result = part * nRanks;
    for (let d = 0; d < dims.length; d++) {
      const side = dims[d] | 0;
      const stride = ownStrides[part][d];
      if (side === 1) continue;
      const moved = coordinate(place, stride, side) + sign * coordinate(by, strides[d], side);
      result += (((moved + side) | 0) % side) * stride;
    }
    return result;
  };
}
