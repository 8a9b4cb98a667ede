/** Problems that learn from data sets. */
import assert from 'node:assert/strict';
import { EigenvalueDecomposition, inverse, Matrix } from 'ml-matrix';
import type { BoundValue } from '../../../../runtime/api/descriptor.ts';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { measureTraining } from '../../../../runtime/training/loop/measure-training.ts';
import { bound, withDefaults } from '../with-defaults.ts';
import { problem } from './problem.ts';

type Values = Readonly<Record<string, BoundValue>>;

const data = (name: string, given: Values = {}) => bound(builtinCatalog.find('dataset', name)!, given);
const built = (name: string, given: Values, nWorkers = 1) => {
  const kind = builtinCatalog.find('problem', name)!;
  const values = withDefaults(kind, given) as never;
  return kind.build(values, { nWorkers, random: createStream(1, 0, 'data') });
};
const trained = (name: string, given: Values, optimizer: string, settings: Values, steps: number, workers?: Values) =>
  measureTraining(
    {
      problem: bound(builtinCatalog.find('problem', name)!, given),
      optimizer: bound(builtinCatalog.find('optimizer', optimizer)!, settings),
      ...(workers && { workers: bound(builtinCatalog.find('workers', 'workers')!, workers) }),
    },
    { steps },
    { seed: 1 },
  ).metrics;

describe('leastSquares', () => {
  it('knows its optimum: the gradient is zero, the loss is the stated one, and the residual is zero without noise', () => {
    for (const noise of [0, 0.5]) {
      const given = { data: data('gaussianRegression', { noise, condition: 10 }) };
      const { facts } = problem('leastSquares', given);
      const metrics = trained('leastSquares', given, 'sgd', { lr: 1 / facts.smoothness! }, 1500);
      assert(metrics.distance! < 1e-8, `${metrics.distance}`);
      assert(Math.abs(metrics.loss! - facts.optimum!) < 1e-12);
      if (noise === 0) assert(facts.optimum! < 1e-25);
    }
  });

  it('is stable below 2 / smoothness, and unstable above', () => {
    const given = { data: data('gaussianRegression', { condition: 10 }) };
    const bound = 2 / problem('leastSquares', given).facts.smoothness!;
    const loss = (lr: number, steps: number) => trained('leastSquares', given, 'sgd', { lr }, steps).loss!;
    assert(loss(0.98 * bound, 200) < loss(0.98 * bound, 100));
    assert(loss(1.02 * bound, 400) > loss(1.02 * bound, 200));
  });

  it('computes the smallest R and k for batches: with A over all pairs of samples, from H^-1 E A^2 and H^-1 E A H^-1 A', () => {
    const given = { data: data('gaussianRegression', { samples: 12, features: 3, condition: 10 }) };
    const { facts } = problem('leastSquares', { ...given, batch: 2 });
    const { features } = built('leastSquares', given).data!;
    const outer = Array.from({ length: 12 }, (_, i) => {
      const a = Matrix.columnVector(features.subarray(3 * i, 3 * i + 3));
      return a.mmul(a.transpose());
    });
    const mean = (matrices: readonly Matrix[]) =>
      matrices.reduce((sum, matrix) => sum.add(matrix), Matrix.zeros(3, 3)).div(matrices.length);
    const H = mean(outer);
    const pairs = outer.flatMap((a) => outer.map((b) => Matrix.add(a, b).div(2)));
    const largestOf = (middle: Matrix) => {
      const square = mean(pairs.map((A) => A.mmul(middle).mmul(A)));
      return Math.max(...new EigenvalueDecomposition(inverse(H).mmul(square)).realEigenvalues);
    };
    assert(Math.abs(facts.sampling!.smoothness / largestOf(Matrix.eye(3)) - 1) < 1e-9);
    assert(Math.abs(facts.sampling!.condition / largestOf(inverse(H)) - 1) < 1e-9);
  });

  it('has the shortest solution as its optimum if there are more features than samples', () => {
    const given = { data: data('gaussianRegression', { samples: 5, features: 8 }) };
    assert.equal(problem('leastSquares', given).facts.strongConvexity, undefined);
    assert(trained('leastSquares', given, 'sgd', { lr: 0.3 }, 20_000).distance! < 1e-6);
  });
});

describe('logisticRegression and softmaxRegression', () => {
  it('have initial losses of log 2 and log(classes)', () => {
    const blobs = data('blobs', { classes: 5 });
    assert(
      Math.abs(problem('softmaxRegression', { data: blobs }).measureAt(new Array(15).fill(0)).loss! - Math.log(5)) <
        1e-12,
    );
    const two = problem('logisticRegression', { data: data('blobs') });
    assert(Math.abs(two.measureAt([0, 0, 0]).loss! - Math.log(2)) < 1e-12);
  });

  it('are equal for two classes, with the difference of the rows as weights', () => {
    const blobs = data('blobs', { separation: 0.7 });
    const [softmax, logistic] = ['softmaxRegression', 'logisticRegression'].map((name) =>
      problem(name, { data: blobs }),
    );
    const [a, b] = [
      [0.3, -1, 0.2],
      [1.1, 0.4, -0.5],
    ];
    const [ofSoftmax, ofLogistic] = [
      softmax.measureAt([...a, ...b]),
      logistic.measureAt(b.map((value, i) => value - a[i])),
    ];
    for (const name of ['loss', 'accuracy', 'testAccuracy']) {
      assert(Math.abs(ofSoftmax[name]! - ofLogistic[name]!) < 1e-12, name);
    }
  });

  it('do not overflow for huge weights', () => {
    const softmax = problem('softmaxRegression', { data: data('blobs') });
    const { loss } = softmax.measureAt([1e6, -1e6, 3, 4, 5, 6]);
    assert(Number.isFinite(loss!) && loss! > 1e4);
  });

  it('learn iris and digits', () => {
    const iris = trained('softmaxRegression', { data: data('iris') }, 'sgd', { lr: 0.5 }, 500);
    assert(iris.testAccuracy! >= 0.9, `${iris.testAccuracy}`);
    const digits = trained('softmaxRegression', { data: data('digits'), batch: 32 }, 'momentum', { lr: 0.1 }, 400);
    assert(digits.testAccuracy! >= 0.8, `${digits.testAccuracy}`);
  });

  it('learn flipped labels like correct ones: the accuracy with only corrupted workers is 1 minus the honest one', () => {
    const attack = bound(builtinCatalog.find('attack', 'labelFlip')!, {});
    const given = { data: data('blobs', { separation: 3 }) };
    const { accuracy } = trained('logisticRegression', given, 'sgd', { lr: 0.5 }, 100);
    const flipped = trained('logisticRegression', given, 'sgd', { lr: 0.5 }, 100, { count: 2, corrupted: 1, attack });
    assert(Math.abs(flipped.accuracy! - (1 - accuracy!)) < 1e-12 && accuracy! > 0.9);
  });
});

describe('the split of samples among workers', () => {
  const gradientOf = (split: string, worker: number, nWorkers: number) => {
    const given = { data: data('blobs', { samples: 40, classes: 4, features: 3 }), split };
    const one = built('softmaxRegression', given, nWorkers);
    const x = Float64Array.from({ length: one.dimension }, (_, i) => Math.sin(i));
    const out = new Float64Array(one.dimension);
    one.gradient(x, out, createStream(1, 0, 'sample'), worker);
    return out;
  };

  it('does not change the mean gradient over all workers', () => {
    const whole = gradientOf('shared', 0, 1);
    for (const split of ['shared', 'dealt', 'sorted']) {
      const mean = new Float64Array(whole.length);
      for (let worker = 0; worker < 4; worker++) {
        for (const [i, g] of gradientOf(split, worker, 4).entries()) mean[i] += g / 4;
      }
      for (const [i, g] of mean.entries()) assert(Math.abs(g - whole[i]) < 1e-12, split);
    }
  });

  it('gives each worker one class with `split: sorted` if there are as many workers as classes', () => {
    for (let worker = 0; worker < 4; worker++) {
      const kind = builtinCatalog.find('problem', 'softmaxRegression')!;
      const values = withDefaults(kind, { data: data('blobs', { samples: 40, classes: 4 }), split: 'sorted' }) as never;
      const one = kind.build(values, { nWorkers: 4, random: createStream(1, 0, 'data') });
      const seen = new Set<number>();
      const note = (y: number) => {
        seen.add(y);
        return y;
      };
      one.gradient(
        new Float64Array(one.dimension),
        new Float64Array(one.dimension),
        createStream(1, 0, 'sample'),
        worker,
        note,
      );
      assert.deepEqual([...seen], [worker]);
    }
  });
});

describe('twoLayerNetwork', () => {
  const given = (activation: string) => ({
    data: data('gaussianRegression', { samples: 12, features: 3 }),
    hidden: 5,
    activation,
    parametrization: 'ntk',
  });

  for (const activation of ['tanh', 'relu', 'sigmoid', 'linear']) {
    it(`has the numerical derivative of its loss as its gradient, ${activation}`, () => {
      const { startAt, gradientAt, measureAt } = problem('twoLayerNetwork', given(activation));
      const x = startAt();
      const { mean } = gradientAt(x);
      for (const i of x.keys()) {
        const at = (h: number) => measureAt(x.map((value, j) => (j === i ? value + h : value))).loss!;
        const slope = (at(1e-5) - at(-1e-5)) / 2e-5;
        assert(Math.abs(slope - mean[i]) < 1e-8, `${i}: ${slope} and ${mean[i]}`);
      }
    });
  }

  it('has its gradient as the feedback through its outer weights, and a different result for other weights', () => {
    const one = built('twoLayerNetwork', given('tanh'));
    const x = new Float64Array(one.dimension);
    one.start(x, createStream(1, 0, 'start'));
    const { feedback } = one;
    assert(feedback);
    const [own, same, other] = [0, 1, 2].map(() => new Float64Array(one.dimension));
    const random = createStream(1, 0, 'sample');
    one.gradient(x, own, random);
    feedback.gradient(x, x.slice(feedback.offset, feedback.offset + feedback.length), same, random, 0);
    feedback.gradient(x, new Float64Array(feedback.length).fill(1), other, random, 0);
    assert.deepEqual(same, own);
    assert.notDeepEqual(other.slice(0, feedback.offset), own.slice(0, feedback.offset));
    assert.deepEqual(other.slice(feedback.offset), own.slice(feedback.offset));
  });

  it('with `reduction: sum` has the loss and the gradient of `mean` times the samples', () => {
    const [mean, sum] = ['mean', 'sum'].map((reduction) => problem('twoLayerNetwork', { ...given('relu'), reduction }));
    const x = mean.startAt();
    assert(Math.abs(sum.measureAt(x).loss! / mean.measureAt(x).loss! - 12) < 1e-12);
    for (const [i, g] of sum.gradientAt(x).mean.entries())
      assert(Math.abs(g - 12 * mean.gradientAt(x).mean[i]) < 1e-12);
  });

  it('learns digits', () => {
    const ofDigits = { data: data('digits'), hidden: 16, activation: 'relu', batch: 32 };
    const { testAccuracy } = trained('twoLayerNetwork', ofDigits, 'adam', { lr: 0.01 }, 400);
    assert(testAccuracy! > 0.85, `${testAccuracy}`);
  });
});
