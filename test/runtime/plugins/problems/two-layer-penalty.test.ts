/** The penalty of `twoLayerNetwork`: the losses that include it, and the optimizers that apply it. */
import assert from 'node:assert/strict';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { begun, kindNamed, partsOf } from '../trained.ts';
import { ALONE, measured, problem } from './problem.ts';

const samples = kindNamed('dataset', ['gaussianRegression', { samples: 20, features: 2 }]);
const data = kindNamed('dataset', ['prepared', { data: samples, validation: 0.25 }]);
const NETWORK = { data, hidden: 2, activation: 'relu', intercept: true };
/** Inner norms of 5 and 1, outer weights of -2 and 3, and an intercept. */
const WEIGHTS = [3, 4, 0, -1, -2, 3, 7];

describe('the penalty of `twoLayerNetwork`', () => {
  it('is a part of the training losses, but not of the test and validation losses', () => {
    const x = Float64Array.from(WEIGHTS);
    const [without, penalized] = [0, 0.1].map((lambda) => {
      const { descriptor, values } = kindNamed('problem', ['twoLayerNetwork', { ...NETWORK, lambda }]);
      const built = descriptor.build(values, ALONE);
      const { loss, testLoss } = measured(built, x);
      const batchLoss = built.batchLoss?.(x, createStream(1, 0, 'sample'), 0);
      return [loss, batchLoss, built.local?.measure(x, 0).loss, testLoss, built.local?.validate?.(x)?.loss];
    });
    const differences = penalized.map((value, i) => (Number(value) - Number(without[i])).toFixed(9));
    assert.deepEqual(differences.map(Number), [1.3, 1.3, 1.3, 0, 0]);
  });

  it('has a finite gradient at neurons with a norm of 0', () => {
    const { mean } = problem('twoLayerNetwork', { ...NETWORK, lambda: 0.1 }).gradientAt([0, 0, 1, 1, 2, 0, 0]);
    assert.ok(mean.every(Number.isFinite));
  });

  for (const method of ['sgd', 'feedbackAlignment', 'normDependent', 'labelNoise']) {
    it(`changes a step of ${method} by its gradient`, () => {
      const [without, penalized] = [0, 0.1].map((lambda) => {
        const { optimizerRun } = begun(partsOf(['twoLayerNetwork', { ...NETWORK, lambda }], [method, { lr: 1 }]));
        optimizerRun.x.set(WEIGHTS);
        optimizerRun.step(0);
        return optimizerRun.x;
      });
      const differences = Array.from(without, (value, i) => Number((value - penalized[i]).toFixed(9)));
      // Norm-dependent steps turn the penalty into weight decay.
      const expected =
        method === 'normDependent' ? [0.3, 0.4, 0, -0.1, -0.2, 0.3, 0] : [0.12, 0.16, 0, -0.3, -0.5, 0.1, 0];
      assert.deepEqual(differences, expected);
    });
  }

  it('removes the kernel, whose bounds assume no penalty', () => {
    const kernelWith = (lambda: number) =>
      problem('twoLayerNetwork', { data: samples, activation: 'relu', parametrization: 'ntk', lambda }).facts
        .outerKernel;
    assert.ok(kernelWith(0));
    assert.equal(kernelWith(0.1), undefined);
  });
});
