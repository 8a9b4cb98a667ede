/** The backward pass of tanh and of the logistic function, in a workspace. */
import { memoryOfKernels } from './load-kernels.ts';

/** Multiplies `out[k]` by the derivative of the function where its value is `values[from + k]`, for `count` numbers. */
export function timesActivationDerivatives(
  name: 'tanh' | 'sigmoid',
  values: Float64Array,
  from: number,
  count: number,
  out: Float64Array,
): void {
  const { kernels } = memoryOfKernels();
  if (kernels) kernels.timesDerivatives(name === 'tanh', values.byteOffset + 8 * from, out.byteOffset, count);
  else if (name === 'tanh') for (let k = 0; k < count; k++) out[k] *= 1 - values[from + k] * values[from + k];
  else for (let k = 0; k < count; k++) out[k] *= values[from + k] * (1 - values[from + k]);
}
