/** Methods with one iterate per worker, on quadratics whose centres differ between the workers. */
import assert from 'node:assert/strict';
import { Matrix, solve } from 'ml-matrix';
import { C, complete, H, largestGap, matrixOf, meanOf, N, OPTIMUM, optimizerRunOf, ring } from './quadratic-team.ts';

describe('gossipSgd', () => {
  for (const order of ['stepFirst', 'mixFirst']) {
    it(`converges to the solution of the linear system, ${order}`, () => {
      const lr = 0.1;
      const W = matrixOf(ring);
      const D = Matrix.diag(H.map((h) => lr * h));
      const I = Matrix.eye(N);
      const force = Matrix.columnVector(H.map((h, v) => lr * h * C[v]));
      const [left, right] =
        order === 'stepFirst'
          ? [Matrix.sub(I, W.mmul(Matrix.sub(I, D))), W.mmul(force)]
          : [Matrix.add(Matrix.sub(I, W), D), force];
      const expected = solve(left, right).to1DArray();
      assert(largestGap(optimizerRunOf('gossipSgd', { lr, order }, ring, 3000).x, expected) < 1e-12);
    });
  }

  it('bias and spread fall with the step size', () => {
    const gaps = [0.1, 0.05, 0.025].map((lr) => {
      const { x } = optimizerRunOf('gossipSgd', { lr }, ring, 6000);
      const spread = Math.sqrt(x.reduce((sum, value) => sum + (value - meanOf(x)) ** 2, 0) / N);
      return [Math.abs(meanOf(x) - OPTIMUM), spread];
    });
    for (const k of [0, 1]) assert(gaps[0][k] > gaps[1][k] && gaps[1][k] > gaps[2][k], `${gaps}`);
  });

  it('gives all workers the mean after log2 n steps with one peer, if the step size is 0', () => {
    const optimizerRun = optimizerRunOf('gossipSgd', { lr: 0, peers: 'onePeerExponential' }, ring, 0);
    optimizerRun.x.set(C);
    for (let step = 0; step < 4; step++) optimizerRun.step(step);
    assert(largestGap(optimizerRun.x, new Float64Array(N).fill(meanOf(Float64Array.from(C)))) < 1e-15);
  });

  it('on a complete graph it is SGD with the mean gradient', () => {
    const mean = optimizerRunOf('sgd', { lr: 0.1 }, null, 40).x[0];
    // After a step, every worker has the mean of all.
    assert(
      largestGap(optimizerRunOf('gossipSgd', { lr: 0.1 }, complete, 40).x, new Float64Array(N).fill(mean)) < 1e-14,
    );
  });
});

describe('localSgd', () => {
  it('with a period of 1 it is minibatch SGD', () => {
    const mean = optimizerRunOf('sgd', { lr: 0.1 }, null, 40).x[0];
    assert(
      largestGap(optimizerRunOf('localSgd', { lr: 0.1, period: 1 }, null, 40).x, new Float64Array(N).fill(mean)) <
        1e-14,
    );
  });

  it('with a longer period it converges to the biased fixed point of the formula', () => {
    for (const period of [2, 8]) {
      const A = H.map((h) => 1 - (1 - 0.1 * h) ** period);
      const expected = A.reduce((sum, a, v) => sum + a * C[v], 0) / A.reduce((sum, a) => sum + a, 0);
      const { x } = optimizerRunOf('localSgd', { lr: 0.1, period }, null, 200 * period);
      assert(largestGap(x, new Float64Array(N).fill(expected)) < 1e-13);
      assert(Math.abs(expected - OPTIMUM) > 1e-4);
    }
  });
});
