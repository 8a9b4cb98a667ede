/** Hashes of the results of the table problems on odd, tiny and wide shapes. */
import { createHash } from 'node:crypto';
import { createStream } from '../../../../../runtime/base/random/random-stream.ts';
import { buildOnTable, measureAt, randomTable, type TableProblem } from '../../../../bench/table-problems.ts';

const CASES: readonly (readonly [name: TableProblem, nFeatures: number, nOutputs: number, values?: object])[] = [
  ['logisticRegression', 7, 2],
  ['softmaxRegression', 1, 2],
  ['softmaxRegression', 24, 8, { regularization: 0.1 }],
  ['softmaxRegression', 25, 8],
  ['softmaxRegression', 3, 41],
  ['twoLayerNetwork', 1, 1, { hidden: 1 }],
  ['twoLayerNetwork', 7, 3, { hidden: 67, intercept: true }],
  ['twoLayerNetwork', 130, 2, { activation: 'sigmoid' }],
  ['twoLayerNetwork', 5, 1, { activation: 'relu', parametrization: 'ntk' }],
  ['deepNetwork', 7, 3, { widths: [5, 3] }],
  ['deepNetwork', 20, 11, { widths: [9], activation: 'tanh' }],
  ['deepNetwork', 2, 2, { widths: [4, 7, 3], activation: 'relu' }],
];
const BATCHES = [1, 3, 16, 35, 131, 0];

/** Metrics also depend on the logarithms of the engine. */
export function digestsOf(what: 'gradients' | 'metrics'): Record<string, string> {
  const entries = CASES.map(([name, nFeatures, nOutputs, values]) => {
    const train = randomTable(171, nFeatures, nOutputs);
    const test = randomTable(33, nFeatures, nOutputs);
    const hash = createHash('sha1');
    for (const batch of BATCHES) {
      const { problem, x } = buildOnTable(name, train, test, { ...values, batch });
      const gradient = x.slice();
      problem.gradient(x, gradient, createStream(0, 0, 'batch'));
      hash.update(what === 'gradients' ? gradient : JSON.stringify(measureAt(problem, x)));
    }
    return [`${name} ${nFeatures} x ${nOutputs}`, hash.digest('hex').slice(0, 12)];
  });
  return Object.fromEntries(entries);
}
