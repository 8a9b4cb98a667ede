/** Selects the largest magnitudes of a vector without branches on its values, which the processor would mispredict. */
import { SCRATCH_LENGTH, scratchMemory, scratchPointer } from './scratch.ts';

const MIN_LENGTH = 32;
/** The kernel needs room for three numbers and an integer per element. */
const MAX_LENGTH = SCRATCH_LENGTH / 3.5;

/** As `topKByMagnitude`. Returns `false` if the caller has to use a plain loop. */
export function tryTopMagnitudes(values: Float64Array, indices: Int32Array): boolean {
  const n = values.length;
  const k = indices.length;
  const scratch = n >= MIN_LENGTH && n <= MAX_LENGTH && k > 0 && k <= n && scratchMemory();
  if (!scratch) return false;
  const { kernels, numbers, integers } = scratch;
  numbers.set(values);
  if (Number.isNaN(kernels.sumOfMagnitudes(scratchPointer(0), n))) return false;
  kernels.topMagnitudes(scratchPointer(0), n, k, scratchPointer(3 * n), scratchPointer(n));
  for (let i = 0; i < k; i++) indices[i] = integers[6 * n + i];
  return true;
}
