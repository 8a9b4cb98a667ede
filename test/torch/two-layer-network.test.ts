/** The penalty and the Gauss-Newton trace of `twoLayerNetwork` equal the results of PyTorch's automatic differentiation. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createStream } from '../../runtime/base/random/random-stream.ts';
import { ALONE, measured, type Values } from '../runtime/plugins/problems/problem.ts';
import { kindNamed } from '../runtime/plugins/trained.ts';
import { warmPython } from './warm-python.ts';

/** 40 training samples are two blocks, and 70 neurons are two groups. */
const REAL = kindNamed('dataset', ['gaussianRegression', { samples: 40, features: 3 }]);
const CLASSES = kindNamed('dataset', ['blobs', { samples: 40, features: 3, classes: 3 }]);
const SETTINGS: readonly Values[] = [
  { activation: 'tanh', hidden: 70, intercept: true, lambda: 0.03 },
  { activation: 'relu', hidden: 5, parametrization: 'ntk', lambda: 0.1 },
  { activation: 'sigmoid', hidden: 4, reduction: 'sum', intercept: true, lambda: 0.2 },
  { activation: 'linear', hidden: 3, parametrization: 'ntk', reduction: 'sum', lambda: 0 },
];

function caseOf(data: typeof REAL, settings: Values) {
  const { descriptor, values } = kindNamed('problem', ['twoLayerNetwork', { data, ...settings }]);
  const problem = descriptor.build(values, ALONE);
  const random = createStream(1, 0, 'start');
  const x = new Float64Array(problem.dimension);
  const gradient = new Float64Array(problem.dimension);
  random.fillNormal(x);
  problem.gradient(x, gradient, random);
  const { features, labels, nClasses } = problem.data ?? assert.fail();
  return {
    input: { ...settings, nClasses, features: [...features], labels: [...labels], x: [...x] },
    found: [measured(problem, x).loss, ...gradient, ...(problem.gaussNewtonTrace ? [problem.gaussNewtonTrace(x)] : [])],
  };
}

describe('`twoLayerNetwork`', () => {
  it('has the loss, gradient and Gauss-Newton trace of PyTorch', async () => {
    const cases = [REAL, CLASSES].flatMap((data) => SETTINGS.map((settings) => caseOf(data, settings)));
    const input = JSON.stringify(cases.map((one) => one.input));
    const output = execFileSync(await warmPython(), ['test/torch/two_layer_network.py'], { input, encoding: 'utf8' });
    const references: readonly (readonly number[])[] = JSON.parse(output);
    for (const [i, { found }] of cases.entries()) {
      assert.equal(found.length, references[i].length);
      for (const [k, expected] of references[i].entries()) {
        const isClose = Math.abs(found[k] - expected) <= 1e-10 * (1 + Math.abs(expected));
        assert.ok(isClose, `case ${i}, value ${k}: ${found[k]} against ${expected}`);
      }
    }
  });
});
