/** Derived gradients of problems with a body, against finite differences. */
import assert from 'node:assert/strict';
import type { KindValue } from '../../../../runtime/api/expr.ts';
import type { ProblemDescriptor } from '../../../../runtime/api/problem.ts';
import type { Metrics } from '../../../../runtime/api/run.ts';
import { EMPTY_SCOPE, evaluate } from '../../../../runtime/base/expr/evaluate.ts';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { boundKind } from '../../../../runtime/bodies/bind-kinds.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { anyExperimentOf } from '../../../language/experiment-of.ts';
import { assertNear, trainEach } from './run-file.ts';

const WEIGHTS = 'state x = 0.5 + uniform(4)\nstate w = normal(3, 4)';

const LOSSES = [
  '(1 - x[0]) ^ 2 + 100 * sum([(x[i + 1] - x[i] ^ 2) ^ 2 for i in 0 ..< 3]) + w[1, 2]',
  'sum(sqrt(x) * exp(-x) / log(1 + x) + log2(x) + sin(x) * cos(x) + 2 ^ x + x ^ x + x mod 0.3)',
  'norm(tanh(w @ x)) * dot(x, x) - mean(abs(w)) + max(w) - min(x) + median(x)',
  'sum(max(w, 0) + min(w, 0.1, -w) + clip(w, -0.5, 0.5) + (if w > 0 then sqrt(w) else w ^ 2))',
  'sum((w - mean(w, over: rows)) ^ 2 / norm(w, over: columns)) + sum(transpose(w) @ w * x) + sum(max(w, over: rows))',
  'sum(largest(x, 50%) * x) / length(x) + norm(vector([x[0] * x[1], 2, norm(w)])) + norm(sum([x, x ^ 2]))',
  'sum(solve(w @ transpose(w) + identity(3), w @ x) ^ 2) + sum(pinv(w) @ w @ x ^ 2) + sum(polar(w) @ x)',
  'sum(tanh(orbit(cyclic(3), hstack(x, transpose(w))) + 1))',
  '(if x[0] > x[1] then x[0] ^ 3 else x[1] * x[2]) + sum((x - normal(fixed: true)) ^ 2) * (worker + 1)',
];

async function problemOf(body: string) {
  const { run } = await anyExperimentOf(
    `problem p {\n${body}\n}\nexperiment e { train p with sgd(lr: 0.1) for 1 steps }`,
  );
  assert(run.sentence === 'train');
  const { descriptor, values } = boundKind(evaluate(run.problem, EMPTY_SCOPE) as KindValue, builtinCatalog);
  return (descriptor as ProblemDescriptor).build(values, { nWorkers: 1, random: createStream(1, 0, 'data') });
}

describe('a problem with a body', () => {
  const reused = 'let a = sum(x ^ 3)\nloss = 2 * a - mean(exp(w)) / 3\nloss = loss + a * sum(w ^ 2) + sum(sin(x)) / 2';
  const inLoop = 'let h = x\nfor k in 1 .. 3 { h = tanh(transpose(w) @ (w @ h)) }\nloss = sum(h)';
  for (const lines of [...LOSSES.map((loss) => `loss = ${loss}`), inLoop, reused]) {
    it(`has the gradient of ${lines}`, async () => {
      const problem = await problemOf(`${WEIGHTS}\n${lines}`);
      const [x, gradient] = [0, 1].map(() => new Float64Array(problem.dimension));
      const lossAt = (i: number, change: number): number => {
        const at = x.with(i, x[i] + change);
        return (problem.measure(at, { step: 0, flowTime: 0, rows: at, nRows: 1 }, gradient.slice()) as Metrics).loss!;
      };
      for (const seed of [1, 2]) {
        problem.start(x, createStream(seed, 0, 'start'));
        problem.gradient(x, gradient, createStream(seed, 0, 'sample'));
        assert.ok(gradient.some((value) => value !== 0));
        for (const [i, value] of gradient.entries()) {
          assertNear(value, (lossAt(i, 1e-6) - lossAt(i, -1e-6)) / 2e-6, `component ${i}`, 1e-6);
        }
      }
    });
  }

  it('has its minimum at the mean of the data of the workers', async () => {
    const text = 'problem p { state x = [0]  loss = (x[0] - worker) ^ 2 / 2 }';
    const [{ rows, metrics }] = await trainEach(text, 'train p with rule across workers(5) for 60 steps', [
      'sgd(lr: 0.5)',
    ]);
    assertNear(rows[0][0], 2, 'minimum');
    assertNear(metrics.loss, 1, 'loss');
  });

  it('learns from batches of a data set', async () => {
    const text = `problem p(data: dataset = iris) {
      state w = zeros(classCount(data), featureCount(data))
      let scores = features(data, 16) @ transpose(w)
      loss = mean(log(sum(exp(scores), over: columns)) - sum(oneHot(labels(data, 16), 3) * scores, over: columns))
    }`;
    const [start, end] = await trainEach(text, 'train p with rule for 100 steps', ['sgd(lr: 1e-15)', 'adam(lr: 0.1)']);
    assertNear(start.metrics.loss, Math.log(3), 'loss at the start');
    assert.ok(end.metrics.loss! < 0.45, `${end.metrics.loss}`);
  });
});
