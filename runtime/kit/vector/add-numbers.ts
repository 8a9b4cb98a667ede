/** Adds arrays in a workspace. */
import type { Numbers } from '../../api/trained-layer.ts';
import { memoryOfKernels } from './load-kernels.ts';

/** Adds the first `n` numbers of `from` to those of `to`. */
export function addNumbers(from: Numbers, to: Numbers, n: number): void {
  const { kernels } = memoryOfKernels();
  if (kernels) (to.BYTES_PER_ELEMENT === 4 ? kernels.add32 : kernels.add64)(from.byteOffset, to.byteOffset, n);
  else for (let i = 0; i < n; i++) to[i] += from[i];
}
