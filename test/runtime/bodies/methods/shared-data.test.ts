/** Random values of a problem are the same for all workers if they are shared. */
import assert from 'node:assert/strict';
import { inFolder } from '../../../cli/call-cli.ts';

const FILE = `problem drawn(isShared: boolean) {
  state x = zeros(3)
  let terms = [uniform(3, fixed: true, shared: isShared) for k in 0 .. 1]
  let centre = terms[0] - terms[1] + permutation(3, fixed: true, shared: isShared) + random(fixed: true, shared: isShared)
  loss = sum((x - centre) ^ 2)
}
experiment e {
  train drawn(isShared) with localSgd(0.1) across workers(n) for 3 steps
  vary isShared = [true, false]
  vary n = [1, 4]
  expect consensusError < 1e-20 and abs(loss - loss[n: 1]) < 1e-12 where isShared
  expect consensusError > 0.01 where n == 4 and not isShared
}`;

/** The workers differ in their own draws, and in the shared calls that they reach. Only `c` changes the gradient. */
const FRESH = `problem drawn {
  state w = zeros(3)
  let other = sum(normal(worker + 1)) + sum(labels(iris, 2))
  if worker == 1 { other = random(shared: true) }
  let terms = [normal(3, shared: true) for k in 0 .. 1]
  let c = terms[0] - terms[1] + categorical([1, 1], 3, shared: true) - 0.5
  loss = dot(c, w) + 0 * other
}
optimizer probe(isMeasured: boolean) {
  let g = gradientAt(x)
  require norm(g - gradientAt(x)) == 0 "a repeated batch repeats the values"
  require norm(g - gradientAt(x, fresh: true)) > 0 "a fresh batch has new values"
  state squares = 0
  squares = squares + g ^ 2
  measure variance = mean(squares) / (step + 1)
  if isMeasured { measure mismatch = norm(g - gradientAt(x + 1)) }
  x = x - g
}
experiment equal {
  train drawn(sampling: order) with probe(isMeasured) across workers(4) for 100 steps
  vary isMeasured = [true, false]
  vary order = [independent, reshuffled]
  repeat 2
  expect consensusError < 1e-20 and loss == loss[isMeasured: false] and std(loss) > 0
  expect mismatch == 0 where isMeasured
  expect variance == 2.25 within 20%
}
problem opposite {
  state w = [1]
  loss = (2 * worker - 1) * random(shared: true) * sum(w) + sum(w ^ 2)
}
experiment cancelling {
  train opposite with sgd(0.25) across workers(2) for 2 steps
  expect loss == 1 / 16 within 1e-8%
}`;

describe('shared fresh values in a problem', () => {
  it('are equal in the gradients and measurements of all workers', () =>
    inFolder({ 'a.syncline': FRESH }, async ({ call }) => {
      const { code, stdout, stderr } = await call(['test', 'a.syncline']);
      assert.equal(code, 0, stdout + stderr);
    }));
});

describe('shared fixed values in a problem', () => {
  it('make the workers equal', () =>
    inFolder({ 'a.syncline': FILE }, async ({ call }) => {
      const { code, stdout, stderr } = await call(['test', 'a.syncline']);
      assert.equal(code, 0, stdout + stderr);
    }));
});
