/** When a method with local steps between its gossip rounds has reached a target. */
import assert from 'node:assert/strict';
import { assertNear, trainEach } from '../../bodies/methods/run-file.ts';

const periodic = (name: string, call: string): string => `optimizer ${name} {
  x = x - 0.05 * gradientAt(x)
  if (step + 1) mod 20 == 0 { x = ${call} }
}`;

const METHODS = `${periodic('mixing', 'mix(x)')}
${periodic('pushing', 'push(x)')}
${periodic('receiving', 'receive(x, from: (worker + 1) mod workers)')}
${periodic('resetting', 'mix(0 * x + 1)')}
${periodic('diverging', 'mix(x * 1e300 * 1e300)')}
optimizer inner {
  for k in 1 .. 20 { x = x - 0.05 * gradientAt(x, fresh: true) }
  x = mix(x)
}`;

const lossAfter = (steps: number): number => 0.95 ** (2 * steps) / 2;

async function run(method: string, target: number, budget: string) {
  const line = `train quadratic([1]) with rule across workers(3, computeTime: 1 s) on ring(3, bandwidth: 4 B/s)
    until loss <= ${target} within ${budget}
    measure trace(every: 7)
    expect communicationRounds >= 0 and bytesUploaded >= 0 B`;
  const [{ metrics }] = await trainEach(METHODS, line, [method]);
  return metrics;
}

describe('the target of a gossip method with local steps', () => {
  for (const method of ['mixing', 'pushing', 'receiving', 'inner']) {
    it(`is reached within each cost that \`${method}\` reports`, async () => {
      const { loss, steps, wallClock, communicationRounds, bytesUploaded } = await run(method, 0.02, '500 steps');
      assert.equal(communicationRounds, 2);
      assertNear(loss, lossAfter(40), 'loss');
      for (const budget of [`${steps} steps`, `${wallClock} s`, `${communicationRounds} rounds`, `${bytesUploaded} B`])
        assert.equal((await run(method, 0.02, budget)).wallClock, 42, budget);
      assert.equal((await run(method, 0.02, '1 rounds')).wallClock, null);
    });
  }

  it('costs nothing if the starting point meets it', async () => {
    assert.equal((await run('mixing', 1, '5 rounds')).steps, 0);
  });

  it('counts the first crossing if no communication follows within the steps or the time', async () => {
    for (const budget of ['32 steps', '39 steps', '33 s', '41.5 s']) {
      const { steps, wallClock, loss } = await run('mixing', 0.02, budget);
      assert.deepEqual([steps, wallClock], [32, 33], budget);
      assertNear(loss, lossAfter(32), budget);
    }
    assert.equal((await run('mixing', 0.02, '31 steps')).wallClock, null);
  });

  it('counts the first crossing if every communication loses the target again', async () => {
    for (const method of ['resetting', 'diverging']) {
      for (const budget of ['100 steps', '5000 s']) assert.equal((await run(method, 0.2, budget)).wallClock, 9, method);
      assert.equal((await run(method, 0.2, '5 rounds')).wallClock, null, method);
    }
  });
});
