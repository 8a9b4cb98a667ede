/** The loss of a batch, and words for orders, eigenvectors and conditions, against what is known of them. */
import assert from 'node:assert/strict';
import { sample } from '../../../size.ts';
import { assertNear, assertSameWeights, trainEach } from './run-file.ts';

/** The iterate after one step of a body, on a problem of three weights. */
async function iterateOf(statements: string, around = ''): Promise<readonly (readonly number[])[]> {
  const line = `train quadratic([1, 2, 3]) with rule ${around} for 1 steps`;
  return (await trainEach(`optimizer mine {\n${statements}\n}`, line, ['mine']))[0].rows;
}

describe('the loss in a body', () => {
  const slope = `optimizer slope {
    x = x + 0.1 * normal(shared: true)
    let z = normal(shared: true)
    let found = (lossAt(x + 1e-6 * z) - lossAt(x - 1e-6 * z)) / 2e-6
    let exact = dot(gradientAt(x), z)
    require abs(found - exact) < 1e-5 * max(1, abs(exact)) "the loss belongs to the gradient"
  }
  problem mine {
    state x = zeros(3)
    let m = reshape(x, 2, 2)
    m[1, 1] = x[0] * x[2]
    m[0, 1] = 3
    loss = sum((x - normal() - worker) ^ 2) + sum(diagonal(m @ m)) + mean([x[1] ^ 2, max([x[0], x[2]])])
  }`;
  for (const problem of sample(
    [
      'mine',
      'network([dense(4, 6), activation(tanh), dropout(0.3), dense(6, 3)], data: iris, batch: 4, precision: double)',
      'softmaxRegression(iris, batch: 4, split: sorted, regularization: 0.1)',
      'logisticRegression(prepared(iris, classes: [0, 1]), batch: 4, regularization: 0.1)',
      'leastSquares(gaussianRegression, batch: 4)',
      'diagonalLinearNetwork(gaussianRegression, batch: 4)',
      'twoLayerNetwork(data: iris, hidden: 4, batch: 4, reduction: sum)',
      'deepNetwork(4, data: iris, batch: 4)',
      'teacherStudent(samples: 20, batch: 4, lambda: 0.01)',
    ],
    2,
  )) {
    it(`has the derivative \`gradientAt\` on each batch of ${problem}`, async () => {
      await trainEach(slope, `train ${problem} with rule across workers(2) for 3 steps`, ['slope']);
    });
  }

  const POLYAK = `optimizer polyak { x = x - 0.1 * min(1, loss / norm(gradient) ^ 2) * gradient }
    optimizer together {
      let f = average(lossAt(x))
      let g = average(gradientAt(x))
      x = x - 0.1 * min(1, f / norm(g) ^ 2) * g
    }
    optimizer named { let g = average(gradientAt(x))  x = x - 0.1 * min(1, loss / norm(g) ^ 2) * g }
    optimizer apart { let g = gradientAt(x)  x = average(x - 0.1 * min(1, lossAt(x) / norm(g) ^ 2) * g) }
    optimizer inside { x = average(polyak(x, gradientAt(x))) }
    optimizer twice { x = x - 0.1 * gradientAt(x)  x = average(x * min(1, lossAt(x))) }`;
  const line = 'train softmaxRegression(iris, batch: 2) with rule across workers(3, computeTime: 1 s) for 5 steps';

  it('is the mean over the batches in a rule and in a program', async () => {
    const [rule, ...others] = await trainEach(POLYAK, line, ['polyak', 'together', 'named']);
    for (const other of others) assertSameWeights(other, rule);
  });

  it("is that of the worker's batch in an inner optimizer", async () => {
    const [own, ...others] = await trainEach(POLYAK, line, [
      'apart',
      'inside',
      'diloco(polyak, sgd(lr: 1), period: 1)',
    ]);
    for (const other of others) assertSameWeights(other, own);
  });

  it('takes time only at a point without a gradient', async () => {
    const runs = await trainEach(POLYAK, line, ['together', 'apart', 'twice']);
    assert.deepEqual(
      runs.map(({ metrics }) => metrics.wallClock),
      [5, 5, 10],
    );
  });
});

describe('words of methods', () => {
  for (const [statements, expected] of [
    ['x = sort([3, 1, 2])', [1, 2, 3]],
    ['x = vector([argmin([3, 1, 1]), argmax(vector([3, 1, 4])), median([5, 1, 2])])', [1, 2, 2]],
    ['x = mean([vector([1, 2, 3]), vector([3, 2, 1])]) + mean([1, 3])', [4, 4, 4]],
    ['x = (step == 0) * vector([1, 2, 3]) + (step > 0)', [1, 2, 3]],
    ['x = reshape(max(reshape(vector([1, 5, 2, 3, -4]), 3, 2), over: columns), 3)', [5, 3, 0]],
    ['x = diagonal(reshape([k for k in 1 .. 9], 3, 3))', [1, 5, 9]],
    ['x = reshape(eigenvalues(reshape([2, 1, 1, 2], 2, 2)), 3)', [3, 1, 0]],
    ['let v = vector([3, 0, 4])  x = abs(eigenvectors(v @ transpose(v), 1))', [0.6, 0, 0.8]],
    ['let a = zeros(3)  let b = a  a[0] = 1  b[1] = a[0] + 1  let c = a  a[2] = 5  x = b + c', [1, 2, 0]],
    ['let l = [zeros(3), zeros(3)]  let a = l[0]  a[1] = 4  x = a + l[0]', [0, 4, 0]],
    ['x = 0  for k in 0 .. 2 { let a = zeros(3)  a[k] = k + 1  x = x + a }', [1, 2, 3]],
    ['let m = zeros(2, 2)  m[1, 0] = 7  x = reshape(m, 3)  x[0] = x[2] + 1', [8, 0, 7]],
    ['x = sort(permutation(3))', [0, 1, 2]],
  ] as const) {
    it(statements, async () => {
      const [found] = await iterateOf(statements);
      for (const [i, value] of expected.entries()) assertNear(found[i], value, `component ${i}`);
    });
  }

  it('draws all orders equally often, the same for all workers', async () => {
    const [found] = await iterateOf(
      'x = average(mean([permutation(3, shared: true) == worker for k in 1 .. 900]))\n' +
        'x = x + abs(mean([permutation(3) for k in 1 .. 900]) - 1) + (norm(3 * x - 1) > 1e-9)',
      'across workers(3)',
    );
    for (const value of found) assert.ok(value > 0.33 && value < 0.45, `${value}`);
  });

  it('counts neighbours, beside an all-reduce that the body does not use', async () => {
    const rows = await iterateOf('x = 0 * mix(x) + degree', 'on line(3, bandwidth: 1 GB/s) using ring');
    assert.deepEqual(
      rows.map(([first]) => first),
      [1, 2, 1],
    );
  });

  it('writes Krum', async () => {
    const text = `aggregator closest(f: count) {
      let apart  = [[norm(ofWorker(all, i) - ofWorker(all, j)) ^ 2 for j in 0 ..< workers] for i in 0 ..< workers]
      let scores = [sum(reshape(sort(row), workers - f - 1)) for row in apart]
      result = ofWorker(all, argmin(scores))
    }`;
    const workers = 'workers(7, corrupted: 29%, attack: signFlip, aggregator: rule)';
    const line = `train softmaxRegression(iris, batch: 4) with sgd(lr: 0.1) across ${workers} for 5 steps`;
    const [written, builtIn] = await trainEach(text, line, ['closest(2)', 'krum(2)']);
    assertSameWeights(written, builtIn);
  });
});
