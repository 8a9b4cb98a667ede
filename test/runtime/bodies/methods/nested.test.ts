/** A rule or compressor means the same when another method calls it. */
import assert from 'node:assert/strict';
import { assertNear, trainEach } from './run-file.ts';

const FILE = `
problem slope {
  state x = zeros(1)
  loss = x[0]
}
optimizer scaled { x = x - gradient / workers }
optimizer wrapped(inner: optimizer) { x = inner(x, gradient) }
optimizer local(inner: optimizer) { x = inner(x, gradientAt(x)) }
optimizer remembered {
  state last = [zeros() for k in 0 ..< workers]
  last[sender] = gradient
  x = x - mean(last)
}
optimizer bySender { x = x + sender }
optimizer together { x = x + normal(shared: true) + random(shared: true, fixed: true) }
optimizer apart { x = x + normal() }
compressor noisy {
  result = v + normal(shared: true)
  bits = dimension
}
optimizer compressing { x = x + noisy(gradientAt(x)) }
optimizer gathering { x = ofWorker(gather(gradientAt(x)), worker) }`;
const TEAM = 'train slope with rule across workers(8) for 1 steps';

describe('a nested rule', () => {
  it('knows the number of workers', async () => {
    const rules = [
      'scaled',
      'wrapped(scaled)',
      'wrapped(wrapped(scaled))',
      'local(scaled)',
      'localSgd(scaled)',
      'localSgd(clipped(scaled, maxNorm: 9))',
      'diloco(sgd(1), scaled, period: 1)',
      'diloco(scaled, sgd(1), period: 1)',
    ];
    for (const [k, { metrics }] of (await trainEach(FILE, TEAM, rules)).entries())
      assertNear(metrics.loss, -1 / 8, rules[k]);
  });

  it('can keep a vector for each asynchronous worker', async () => {
    const line = 'train slope with rule across workers(8, computeTime: 1 s, barrier: asynchronous) for 16 steps';
    const [{ metrics }] = await trainEach(FILE, line, ['diloco(sgd(1), remembered, period: 1)']);
    assertNear(metrics.loss, -12.5, 'loss');
  });

  it('has its worker as the sender', async () => {
    for (const { rows } of await trainEach(FILE, TEAM, ['local(bySender)', 'localSgd(bySender, period: 5)'])) {
      assert.deepEqual(rows.flat(), [0, 1, 2, 3, 4, 5, 6, 7]);
    }
  });

  it('draws the same shared random numbers on every worker, as a compressor does', async () => {
    const runs = [
      ...(await trainEach(FILE, TEAM, [
        'local(apart)',
        'local(together)',
        'localSgd(together, period: 5)',
        'compressing',
      ])),
      ...(await trainEach(FILE, TEAM.replace('8', '8, compressor: noisy'), ['gathering'])),
    ];
    assert.deepEqual(
      runs.map(({ rows }) => new Set(rows.flat()).size),
      [8, 1, 1, 1, 1],
    );
  });
});
