/**
 * Room for copies of ordinary arrays, so that kernels can work on them. Unlike a workspace, it leaves the arrays of the
 * caller intact. Any other function with a kernel may overwrite it.
 */
import { type Kernels, memoryOfKernels } from './load-kernels.ts';
import { KEPT, LISTS } from './reserved.ts';

/** Kernels process up to eight numbers at once, also after the last one. */
const PADDING = 8;
export const SCRATCH_LENGTH = (KEPT - LISTS) / 8 - PADDING;

export interface Scratch {
  readonly kernels: Kernels;
  /** Both arrays have the same bytes. */
  readonly numbers: Float64Array;
  readonly integers: Int32Array;
}

let scratch: Scratch | undefined;

/** `undefined` without kernels. */
export function scratchMemory(): Scratch | undefined {
  // The views are empty after the memory has grown.
  if (scratch && scratch.numbers.length > 0) return scratch;
  const { buffer, kernels } = memoryOfKernels();
  scratch = kernels && {
    kernels,
    numbers: new Float64Array(buffer, LISTS, SCRATCH_LENGTH),
    integers: new Int32Array(buffer, LISTS, 2 * SCRATCH_LENGTH),
  };
  return scratch;
}

/** The pointer to `numbers[index]`. */
export const scratchPointer = (index: number): number => LISTS + 8 * index;

/** Avoids a view of a whole array, because creating one takes as long as copying hundreds of numbers. */
export const partOf = (values: Float64Array, from: number, count: number): Float64Array =>
  count === values.length ? values : values.subarray(from, from + count);

/** Copies `width` columns, from column `from` on, of a matrix with `n` columns to the start of the scratch memory. */
export function copyColumns(
  { numbers }: Scratch,
  rows: Float64Array,
  nRows: number,
  n: number,
  from: number,
  width: number,
): void {
  if (width === n) numbers.set(partOf(rows, 0, nRows * n));
  else for (let row = 0; row < nRows; row++) numbers.set(partOf(rows, row * n + from, width), row * width);
}
