/** The built-in problems on random tables of any shape. The tables have the same bits on every engine. */
import type { Dataset } from '../../runtime/api/oracles.ts';
import type { Problem } from '../../runtime/api/problem.ts';
import { createStream } from '../../runtime/base/random/random-stream.ts';
import { deepNetwork } from '../../runtime/plugins/problems/deep-network.ts';
import { leastSquares } from '../../runtime/plugins/problems/least-squares.ts';
import { logisticRegression } from '../../runtime/plugins/problems/logistic-regression.ts';
import { softmaxRegression } from '../../runtime/plugins/problems/softmax-regression.ts';
import { twoLayerNetwork } from '../../runtime/plugins/problems/two-layer-network.ts';

const PROBLEMS = { leastSquares, logisticRegression, softmaxRegression, twoLayerNetwork, deepNetwork };
export type TableProblem = keyof typeof PROBLEMS;

/** One output stands for real labels. */
export function randomTable(nSamples: number, nFeatures: number, nOutputs: number): Dataset {
  const random = createStream(nSamples, nFeatures, 'table');
  const features = new Float64Array(nSamples * nFeatures);
  for (let i = 0; i < features.length; i++) features[i] = 4 * random.uniform() - 2;
  const labels = new Float64Array(nSamples).map(() => (nOutputs > 1 ? random.integer(nOutputs) : random.uniform()));
  return { nSamples, nFeatures, nClasses: nOutputs > 1 ? nOutputs : null, features, labels };
}

/** The problem, and random weights for it. */
export function buildOnTable(
  name: TableProblem,
  train: Dataset,
  test: Dataset,
  given: object,
): { problem: Problem; x: Float64Array } {
  const { params, build } = PROBLEMS[name];
  const defaults = Object.fromEntries(Object.entries(params).map(([key, param]) => [key, param.default]));
  const data = { descriptor: { build: () => ({ train, test }), shape: () => train, params: {} }, values: {} };
  const random = createStream(0, 0, 'problem');
  const problem = build({ ...defaults, data, widths: [32, 16], ...given } as never, { nWorkers: 1, random });
  const x = new Float64Array(problem.dimension).map(() => (2 * random.uniform() - 1) / Math.sqrt(train.nFeatures));
  return { problem, x };
}

export const measureAt = (problem: Problem, x: Float64Array): unknown =>
  problem.measure(x, { step: 0, flowTime: 0, rows: x, nRows: 1 }, new Float64Array(0));
