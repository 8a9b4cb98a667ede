/** A formula of a body as an operation on device vectors. */
import { requireDevice } from '../../../api/device/device.ts';
import type { Formula, Loop } from '../loops/formula.ts';

export function deviceLoop(formula: Formula): Loop {
  let text: string | undefined;
  return (out, vectors, numbers) => {
    text ??= textOf(formula, vectors.length);
    requireDevice().enqueue('assign', out, text, [...vectors, ...numbers]);
  };
}

/** The operands are the vectors, followed by the numbers. */
function textOf(part: Formula, nVectors: number): string {
  if ('vector' in part) return `a${part.vector}`;
  if ('number' in part) return `a${nVectors + part.number}`;
  return `apply('${part.operation.name}', ${part.args.map((arg) => textOf(arg, nVectors)).join(', ')})`;
}
