/**
 * Arrays for matrix products. All callers of a thread use the same memory, so that it does not grow with the number of problems: what a
 * function writes is only valid until another one uses its own arrays.
 */
import type { Numbers } from '../../api/trained-layer.ts';
import { type Memory, memoryOfKernels } from './load-kernels.ts';
import { RESERVED } from './reserved.ts';

type ArraysOf<L, T> = { readonly [K in keyof L]: T };

/** B */
const ALIGNMENT = 64;

/**
 * Returns a function for the arrays with these lengths. Call it at the start of every computation, because the memory moves when it grows.
 */
export function createWorkspace<const L extends Readonly<Record<string, number>>, T extends Numbers = Float64Array>(
  lengths: L,
  type: {
    new (buffer: ArrayBuffer, from: number, length: number): T;
    readonly BYTES_PER_ELEMENT: number;
  } = Float64Array as never,
  memory: () => Memory = memoryOfKernels,
): () => ArraysOf<L, T> {
  let buffer: ArrayBuffer | undefined;
  let arrays: ArraysOf<L, T>;
  return () => {
    const { buffer: now } = memory();
    if (now === buffer) return arrays;
    const places: [string, number, number][] = [];
    let end = RESERVED;
    for (const [name, length] of Object.entries(lengths)) {
      places.push([name, end, length]);
      end = Math.ceil((end + length * type.BYTES_PER_ELEMENT) / ALIGNMENT) * ALIGNMENT;
    }
    // Kernels read pairs of numbers, also after the last one.
    memory().reserve(end + ALIGNMENT);
    buffer = memory().buffer;
    arrays = Object.fromEntries(places.map(([name, from, length]) => [name, new type(buffer!, from, length)])) as never;
    return arrays;
  };
}
