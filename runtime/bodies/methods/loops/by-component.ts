/** Computes a formula of vectors whose shapes are known only when it runs. */

import { currentDevice } from '../../../api/device/device.ts';
import { compileElementwise, type Elementwise, MIN_ELEMENTWISE_LENGTH } from '../../../base/vector/elementwise.ts';
import { deviceLoop } from '../device/device-loop.ts';
import { commonShape, createTensor, haveSameShape, repeatInto, reshape, type Tensor } from '../tensor.ts';
import type { Formula, Loop } from './formula.ts';
import { loopOf } from './generated-loop.ts';

/** `out` may be one of the operands, of which there is at least one. */
export type ByComponent = (out: Tensor, operands: readonly Tensor[], numbers: Float64Array) => void;

/** The loop for arrays of equal length. */
export function arrayLoop(formula: Formula): Loop {
  if (currentDevice()) return deviceLoop(formula);
  const loop = loopOf(formula);
  /** Compiled for the first long vector; `null` if there is none. */
  let kernel: Elementwise | null | undefined;
  return (out, vectors, numbers) => {
    const isLong = out.length >= MIN_ELEMENTWISE_LENGTH;
    if (isLong && kernel === undefined) kernel = compileElementwise(formula) ?? null;
    if (!isLong || !kernel?.(out, vectors, numbers)) loop(out, vectors, numbers);
  };
}

export function byComponent(formula: Formula): ByComponent {
  const loop = arrayLoop(formula);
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
    loop(reshape(out, shape.rows, shape.columns), arrays, numbers);
  };
}
