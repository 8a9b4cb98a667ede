/** Random methods that communicate: weighted averages under each aggregator, sparsifiers, and nested rules. */
import type { RandomStream } from '../../../runtime/api/random.ts';
import { N_WORKERS } from '../../runtime/bodies/methods/differential/evaluators.ts';
import { DIMENSION, N_STEPS, type RandomBody } from '../../runtime/bodies/methods/differential/random-bodies.ts';
import { pick } from '../../seeded.ts';

export interface Case extends Pick<RandomBody, 'inputs'> {
  readonly experiment: string;
}

export const MESSAGE_DECLARATIONS = `
optimizer noisy { x = x + sender / workers + uniform(shared: true) + random() }
compressor dithered {
  result = v + uniform(shared: true) * random()
  bits = 32 * dimension
}
aggregator middle { result = median(all, over: workers) }
optimizer transformerRate { x = x - min(step ^ -0.5, step * 4 ^ -1.5) * min(1, 1 / sqrt(step)) * gradient }
optimizer slowRate { x = x - gradient / max(1, log(step)) + 1 / (1 + exp(800 - step)) }
`;

/** These only accept a `weight` that selects the senders. */
const UNWEIGHTED = ['trimmedMean(1)', 'multiKrum(0)', 'middle'];
const AGGREGATORS = [
  'mean',
  'median',
  'geometricMedian(1e-12)',
  'majority',
  'centeredClipping(0.5, 2)',
  'centeredClipping(0.5, center: median)',
  ...UNWEIGHTED,
];
const SELECTION = 'worker != 2 * step';
const WEIGHTS = [
  'worker + 1',
  '2 ^ worker',
  '(worker + step) mod 4',
  SELECTION,
  '0.1 + random()',
  '(worker + 1) * step',
];
const VALUES = [
  'v',
  'topK(count: 3)(v)',
  'topK(count: 1, chunk: 2)(v)',
  'randomK(count: 3, scale: unbiased)(v)',
  'dithered(v)',
  'noisy(v, v)',
  'transformerRate(v, v)',
  'slowRate(v, v)',
];
const OPTIONS = ['', '', ', delay: 1', ', only: vector([1, 0, 1, 1])'];

export function randomMessages(random: RandomStream, index: number): Case {
  const value = VALUES[index % VALUES.length];
  const callee = value.slice(0, Math.max(0, value.lastIndexOf('(')));
  const parameter = callee && `(inner: ${value.endsWith('v, v)') ? 'optimizer' : 'compressor'} = ${callee})`;
  // The export refuses a mask on a compressed vector.
  const options = parameter.includes('compressor') ? OPTIONS.slice(0, -1) : OPTIONS;
  const aggregator = AGGREGATORS[index % AGGREGATORS.length];
  const weight = UNWEIGHTED.includes(aggregator) ? SELECTION : pick(random, WEIGHTS);
  const experiment = `
optimizer sending${index}${parameter} {
  let v = sin(x * (worker + 1))
  x = 1 + average(${callee ? value.replace(callee, 'inner') : value}, weight: ${weight}${pick(random, options)})
}
experiment messages${index} {
  train slope with sending${index} across workers(${N_WORKERS}, aggregator: ${aggregator}) for 1 steps
}`;
  const inputs = Array.from({ length: N_STEPS }, () => Array.from({ length: DIMENSION }, () => 6 * random.uniform()));
  return { experiment, inputs };
}
