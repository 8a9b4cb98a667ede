/** Runs random bodies with `vectors: device`. The final weights hold the results of all steps. */

import { N_WORKERS } from '../../runtime/bodies/methods/differential/evaluators.ts';
import { DIMENSION, N_STEPS, type RandomBody } from '../../runtime/bodies/methods/differential/random-bodies.ts';

export const DEVICE_MODEL = `
import torch
torch.set_default_dtype(torch.float64)
def model(): return torch.nn.Linear(1, ${DIMENSION * N_STEPS}, bias=False)
def data(): return torch.ones(8, 1), torch.zeros(8)
def loss(model, batch): return model(batch[0]).mean()
`;

const LIMIT = 1e7;

/** Weights must stay below 1e8, or the run diverges. NaN and the infinities keep distinct values. */
export function asWeight(value: number): number {
  if (Number.isNaN(value)) return 3 * LIMIT;
  return Math.min(Math.max(value, -LIMIT), LIMIT) * (Math.abs(value) > 1e308 ? 2 : 1);
}

/** The language has no literal for infinity, so the body makes 1e308 overflow. */
const listOf = (values: readonly number[]): string => `[${values.join(', ').replaceAll('Infinity', '1e308')}]`;

export const onDevice = ({ text, inputs }: RandomBody, index: number): string => `
optimizer rule${index} {
let inputs = [${inputs.map(listOf).join(', ')}]
let given = vector(inputs[step])
let p = if abs(given) > 1e307 then 10 * given else given
${text}
let kept = if out != out then ${3 * LIMIT} else clip(out, -${LIMIT}, ${LIMIT}) * (1 + (abs(out) > 1e308))
for k in 0 ..< ${DIMENSION} { x[${DIMENSION} * step + k] = kept[k] }
}
experiment device${index} {
  train fromTorch("./model.py", batch: 1, vectors: device) with rule${index} across workers(${N_WORKERS}) for ${N_STEPS} steps
  measure particles
}`;
