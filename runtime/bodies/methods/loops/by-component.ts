/** Computes a formula of vectors whose shapes are known only when it runs. */

import { currentDevice } from '../../../api/device/device.ts';
import { compileElementwise, type Elementwise, MIN_ELEMENTWISE_LENGTH } from '../../../base/vector/elementwise.ts';
import { deviceLoop } from '../device/device-loop.ts';
import { commonShape, createTensor, haveSameShape, repeatInto, reshape, type Tensor } from '../tensor.ts';
import type { Formula } from './formula.ts';
import { loopOf } from './generated-loop.ts';

/** `out` may be one of the operands, of which there is at least one. */
export type ByComponent = (out: Tensor, operands: readonly Tensor[], numbers: Float64Array) => void;

export function byComponent(formula: Formula): ByComponent {
  const loop = currentDevice() ? deviceLoop(formula) : loopOf(formula);
  /** Compiled for the first long vector; `null` if there is none. */
  let kernel: Elementwise | null | undefined = currentDevice() ? null : undefined;
  const arrays: Float64Array[] = [];
  const repeated: Tensor[] = [];
  return (out, operands, numbers) => {
    const shape = commonShape(operands);
    for (let k = 0; k < operands.length; k++) {
      const operand = operands[k];
      if (haveSameShape(operand, shape)) arrays[k] = operand.data;
      else {
        repeated[k] ??= createTensor();
        arrays[k] = repeatInto(repeated[k], operand, shape);
      }
    }
    const result = reshape(out, shape.rows, shape.columns);
    const isLong = result.length >= MIN_ELEMENTWISE_LENGTH;
    if (isLong && kernel === undefined) kernel = compileElementwise(formula) ?? null;
    if (!isLong || !kernel?.(result, arrays, numbers)) loop(result, arrays, numbers);
  };
}
