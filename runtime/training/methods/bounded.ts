/** Detects diverged runs. */
import { maxMagnitude } from '../../api/device/formulas.ts';
import { isOnDevice } from '../../api/device/vectors.ts';
import { arenaOf } from '../../base/vector/resident.ts';
import { partOf, type Scratch, scratchMemory, scratchPointer } from '../../base/vector/scratch.ts';

/** A run has diverged if a component is larger than this, or not finite. */
export const DIVERGENCE_BOUND = 1e8;

/** Components of a vector from which on a sum is faster than a look at each. */
const MANY = 64;
/** From this length on, a copy for the kernel is faster than a plain loop. */
const MIN_COPIED = 256;
/** Components that are copied at once, so that they stay in the fastest cache. */
const BLOCK = 2048;

export function staysBounded(x: Float64Array): boolean {
  if (isOnDevice(x)) return maxMagnitude(x) <= DIVERGENCE_BOUND;
  if (x.length >= MANY && sumOfMagnitudes(x, 0, x.length) <= DIVERGENCE_BOUND) return true;
  for (let i = 0; i < x.length; i++) {
    // Also false for NaN.
    if (!(Math.abs(x[i]) <= DIVERGENCE_BOUND)) return false;
  }
  return true;
}

/**
 * Sum of the absolute values from index `from` to `to - 1`: if it is within bounds, all of them are. Four sums at once, because each addition
 * waits for the one before.
 */
export function sumOfMagnitudes(values: Float64Array, from: number, to: number): number {
  const arena = arenaOf(values);
  if (arena) return arena.kernels.sumOfMagnitudes(values.byteOffset + 8 * from, to - from);
  const scratch = to - from >= MIN_COPIED && scratchMemory();
  if (scratch) return sumOfCopies(values, from, to, scratch);
  let a = 0;
  let b = 0;
  let c = 0;
  let d = 0;
  let i = from;
  for (; i + 4 <= to; i += 4) {
    a += Math.abs(values[i]);
    b += Math.abs(values[i + 1]);
    c += Math.abs(values[i + 2]);
    d += Math.abs(values[i + 3]);
  }
  for (; i < to; i++) a += Math.abs(values[i]);
  return a + b + c + d;
}

function sumOfCopies(values: Float64Array, from: number, to: number, { kernels, numbers }: Scratch): number {
  let sum = 0;
  for (let at = from; at < to; at += BLOCK) {
    const count = Math.min(BLOCK, to - at);
    numbers.set(partOf(values, at, count));
    sum += kernels.sumOfMagnitudes(scratchPointer(0), count);
  }
  return sum;
}
