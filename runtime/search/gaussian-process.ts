/**
 * Predicts the score of a point from earlier ones, by a Gaussian process with a Matérn 5/2 kernel and a length per axis.
 * C. Rasmussen, C. Williams, Gaussian Processes for Machine Learning, 2006.
 */
import { type Memory, memoryOfKernels } from '../base/vector/load-kernels.ts';
import { createWorkspace } from '../base/vector/workspace.ts';
import { createRowWriter, type Factor } from './cholesky-row.ts';
import { createKernel, type Kernel, kernelLengths } from './matern-kernel.ts';
import type { Place } from './space.ts';

export interface Samples {
  readonly places: readonly Place[];
  /** One per place, with a mean of 0. */
  readonly scores: readonly number[];
  /** For each axis, whether its items have no order and are only equal or not. */
  readonly choices: readonly boolean[];
  /** Expected length over which scores change, for one axis of length 1. */
  readonly typicalLength: number;
  /** Whether the score may partly be a sum with a term per axis, which needs fewer trials to learn. */
  readonly isSum?: boolean;
  /** Places of runs in progress. They count as if they had returned their prediction, and take no part in a fit. */
  readonly pending?: readonly Place[];
}

export interface Model {
  /** Logarithms of the length of each axis and of the noise; for a sum also of the odds of its share. */
  readonly parameters: readonly number[];
  /** Uses the thread's workspace, so it is only valid until the next fit or run. */
  readonly predict: (place: Place) => Prediction;
}

export interface Prediction {
  readonly mean: number;
  readonly deviation: number;
}

const USUAL_NOISE = -9;
/** With less, rounding errors can leave a place without a variance. */
const LEAST_NOISE = 1e-10;
/** Parameters that a fit from the start tries. */
const FIT_STEPS = 120;
/** Share of the logarithm of the odds that the next fit starts with. */
const ODDS_KEPT = 0.7;

/** Continues an earlier fit, of which the parameters have changed little with the new samples. */
export interface WarmStart {
  readonly parameters?: readonly number[];
  readonly nSteps: number;
}

/** The model with the most likely parameters that random steps find. */
export function fit(
  samples: Samples,
  random: () => number,
  { parameters, nSteps }: WarmStart = { nSteps: FIT_STEPS },
  memory: Memory = memoryOfKernels(),
): Model {
  const axes = samples.choices.length;
  const typical = typicalOf(samples);
  const usual: number[] = [];
  for (let i = 0; i < axes; i++) usual.push(typical);
  usual.push(USUAL_NOISE);
  if (samples.isSum) usual.push(0);
  // Nothing bounds the odds of the sum, and far from even ones, small steps would never find back.
  const start = usual.slice();
  for (let i = 0; parameters && i < parameters.length; i++) start[i] = parameters[i] * (i > axes ? ODDS_KEPT : 1);
  const decomposition = createDecomposition(samples, memory);
  let best = decompose(decomposition, samples, start);
  // With the new samples, the earlier noise may be too small for a decomposition.
  if (parameters && best.likelihood === Number.NEGATIVE_INFINITY) best = decompose(decomposition, samples, usual);
  for (let k = 0, size = 1; k < nSteps; k++) {
    const one = Math.floor(random() * start.length);
    const all = random() < 0.3;
    const moved = best.parameters.slice();
    for (let i = 0; i < moved.length; i++)
      if (all || i === one) moved[i] += size * (i < axes ? 2 : 4) * (random() - 0.5);
    const next = decompose(decomposition, samples, moved);
    const isBetter = next.likelihood > best.likelihood;
    if (isBetter) best = next;
    size = isBetter ? Math.min(2, size * 1.5) : Math.max(0.05, size * 0.93);
  }
  return modelOf(decomposition, samples, best.parameters);
}

const noiseOf = (parameters: readonly number[], { choices }: Samples): number =>
  Math.max(LEAST_NOISE, Math.exp(parameters[choices.length]));

const typicalOf = ({ choices, typicalLength }: Samples): number => Math.log(typicalLength * Math.sqrt(choices.length));

/** The correlations of the samples. It has room for the pending places and for a predicted one. */
interface Decomposition {
  readonly kernel: Kernel;
  readonly factor: Factor;
  readonly writeRow: (index: number) => void;
}

interface Evaluation {
  readonly parameters: readonly number[];
  /** The squared length of the factor's `solved`. */
  readonly squares: number;
  /** Logarithm of the posterior density of the parameters, without its constant. */
  readonly likelihood: number;
}

function createDecomposition({ places, pending, choices }: Samples, memory: Memory): Decomposition {
  const n = places.length + (pending?.length ?? 0) + 1;
  const lengths = { ...kernelLengths(choices.length, n), lower: n * n, solved: n, sums: 2 };
  const arrays = createWorkspace(lengths, Float64Array, () => memory)();
  const { kernels } = memory;
  return { kernel: createKernel(choices, arrays, kernels), factor: arrays, writeRow: createRowWriter(arrays, kernels) };
}

/** Overwrites `target`. The likelihood is minus infinity if the correlations have no Cholesky factor. */
function decompose(target: Decomposition, samples: Samples, parameters: readonly number[]): Evaluation {
  const { solved, sums } = target.factor;
  const { places, scores, choices, isSum } = samples;
  const n = places.length;
  const axes = choices.length;
  const noise = noiseOf(parameters, samples);
  target.kernel.setShape(parameters, isSum ? 1 / (1 + Math.exp(-parameters[axes + 1])) : 0);
  let likelihood = -0.5 * ((parameters[axes] - USUAL_NOISE) / 3) ** 2;
  let squares = 0;
  for (let i = 0; i < n; i++) {
    const inverse = addSample(target, i, places[i], noise);
    solved[i] = (scores[i] - sums[1]) * inverse;
    squares += solved[i] * solved[i];
    likelihood += Math.log(inverse);
  }
  likelihood -= 0.5 * n * Math.log((squares + 1) / (n + 1));
  const typical = typicalOf(samples);
  for (let i = 0; i < axes; i++) likelihood -= ((parameters[i] - typical) / 0.7) ** 2 / 2;
  return { parameters, squares, likelihood: Number.isNaN(likelihood) ? Number.NEGATIVE_INFINITY : likelihood };
}

/** Writes the row of the factor for a place, and returns the inverse of its diagonal entry. */
function addSample({ kernel, factor, writeRow }: Decomposition, index: number, place: Place, noise: number): number {
  kernel.addPlace(index, place);
  writeRow(index);
  const inverse = 1 / Math.sqrt(factor.sums[0] + noise);
  factor.lower[index * factor.row.length + index] = inverse;
  return inverse;
}

function modelOf(decomposition: Decomposition, samples: Samples, parameters: readonly number[]): Model {
  const { places, pending = [] } = samples;
  const { solved, sums } = decomposition.factor;
  const { squares } = decompose(decomposition, samples, parameters);
  const noise = noiseOf(parameters, samples);
  const n = places.length + pending.length;
  // A score that equals its prediction has a 0 in `solved`.
  solved.fill(0, places.length);
  for (let i = places.length; i < n; i++) addSample(decomposition, i, pending[i - places.length], noise);
  const variance = (squares + 1) / (n + 1);
  return {
    parameters,
    predict(place) {
      addSample(decomposition, n, place, noise);
      return { mean: sums[1], deviation: Math.sqrt(variance * Math.max(sums[0], 1e-12)) };
    },
  };
}
