/** Runs the same statements as an optimizer, plain or nested, and as the loss of a problem. */
import assert from 'node:assert/strict';
import { variantsOf } from '../../../../../driver/pytorch/export-experiment.ts';
import type { TrainSpec } from '../../../../../runtime/api/run.ts';
import { createStream } from '../../../../../runtime/base/random/random-stream.ts';
import { prepareTraining } from '../../../../../runtime/operations/train/prepare-training.ts';
import { builtinCatalog } from '../../../../../runtime/plugins/catalog.ts';
import { startTraining, type TrainingParts } from '../../../../../runtime/training/loop/start-training.ts';
import { analyze } from '../../../../language/marks.ts';
import { DIMENSION, type RandomBody } from './random-bodies.ts';

export const N_WORKERS = 4;

export const DECLARATIONS = `
problem slope {
  state x = zeros(${DIMENSION})
  loss = sum(x)
}
optimizer wrapped(inner: optimizer) { x = inner(x, gradient) }
optimizer local(inner: optimizer) { x = inner(x, gradientAt(x)) }
optimizer layered(inner: optimizer) { for each layer { x = inner(x, gradient) } }
`;

const NESTINGS = ['RULE', 'wrapped(RULE)', 'local(wrapped(RULE))', 'layered(RULE)', 'localSgd(RULE, period: 100)'];

export const asOptimizer = ({ text }: RandomBody, index: number): string => `
optimizer rule${index} {
let p = x
${text}
x = out
}
experiment update${index} {
  train slope with ${NESTINGS[index % NESTINGS.length].replace('RULE', `rule${index}`)} across workers(${N_WORKERS}) for 1 steps
}`;

export const asProblem = ({ text }: RandomBody, index: number): string => `
problem problem${index}(now: count = 0, element: count = 0) {
state p = zeros(${DIMENSION})
${text.replaceAll('step', 'now')}
loss = out[element]
}
experiment loss${index} { train problem${index} with sgd(1) for 1 steps }`;

export async function specsOf(experiments: readonly string[]): Promise<readonly TrainSpec[]> {
  const text = DECLARATIONS + experiments.join('\n');
  const { planned, issues } = await analyze(text);
  const errors = issues.filter(({ severity }) => severity === 'error');
  assert.deepEqual(
    errors.map(({ message, place }) => `${message}: ${text.split('\n')[place.startLine]}`),
    [],
  );
  return planned!.plan.experiments.map((experiment) => {
    const variants = variantsOf(experiment);
    return typeof variants === 'string' ? assert.fail(variants) : variants[0].spec;
  });
}

export function partsOf(spec: TrainSpec): TrainingParts {
  const prepared = prepareTraining(builtinCatalog, spec);
  return prepared.ok ? prepared.value.parts : assert.fail(JSON.stringify(prepared));
}

/** The weights by step and worker. Each step starts from its input. */
export function optimizerValues(spec: TrainSpec, inputs: RandomBody['inputs']): readonly number[][][] {
  const { optimizerRun: run } = startTraining(partsOf(spec), spec.seed, 0);
  return inputs.map((input, step) => {
    for (let row = 0; row < run.nRows; row++) run.x.set(input, row * DIMENSION);
    run.step(step);
    return Array.from({ length: N_WORKERS }, (_, worker) => [
      ...run.x.subarray((worker % run.nRows) * DIMENSION).subarray(0, DIMENSION),
    ]);
  });
}

export interface Differentiated {
  readonly value: number;
  readonly gradient: readonly number[];
}

/** By step and element of `out`. */
export function problemValues(spec: TrainSpec, inputs: RandomBody['inputs']): readonly Differentiated[][] {
  const { descriptor, values } = partsOf(spec).problem;
  const random = createStream(0, 0, 'unused');
  return inputs.map((input, now) =>
    input.map((_, element) => {
      const problem = descriptor.build({ ...values, now, element }, { nWorkers: N_WORKERS, random });
      const x = Float64Array.from(input);
      const gradient = new Float64Array(DIMENSION);
      problem.gradient(x, gradient, random, 0);
      return { value: problem.batchLoss!(x, random, 0), gradient: [...gradient] };
    }),
  );
}

/** Infinities and NaN must be the same. */
export const agree = (a: number, b: number, tolerance: number): boolean =>
  Object.is(a, b) || Math.abs(a - b) <= tolerance * Math.max(1, Math.min(Math.abs(a), Math.abs(b), Number.MAX_VALUE));
